package org.chancery.features.ratings;

import java.util.Map;
import java.util.Optional;
import org.chancery.engine.CaseService;
import org.chancery.engine.ServiceBundle;
import org.chancery.engine.ServiceTaskHandler;
import org.chancery.engine.ServiceTaskHandler.Effects;
import org.chancery.processes.BundledServiceFiles;
import org.chancery.rules.LegalClock;

/** Assembles the rating follow-up service for deployment at startup. Its cases are started by poor ratings. */
final class ServiceRatingBundle {

    /** Process key. */
    static final String KEY = RatingService.FOLLOW_UP;

    private static final String FORMS = "contact fix reply call-back respond review";
    private static final String SCENARIOS = "appeal-succeeds late-and-unproven malicious put-right";

    private ServiceRatingBundle() {}

    /** @param clock computes deadlines in the office's time zone */
    static ServiceBundle bundle(LegalClock clock) {
        FollowUpDeadlines dates = new FollowUpDeadlines(clock);
        Map<String, ServiceTaskHandler> handlers = Map.of(
                "evlStartClock", Effects.CLOCK.declareFor(dates::start),
                "evlContactMissed", context -> context.setVariable("contactMissed", true),
                "evlPromiseAnswer", FollowUpDeadlines::promiseAnswer,
                "evlNoteAnswer", FollowUpDeadlines::recordAnswer,
                "evlOfferAppeal", dates::offerAppeal,
                "evlTakeAppeal", dates::acceptAppeal,
                "evlReopen", dates::reopen,
                "evlClose",
                        Effects.settingStatus(CaseService.Status.GRANTED, CaseService.Status.REFUSED)
                                .declareFor(ServiceRatingBundle::close));
        return new ServiceBundle(
                KEY,
                BundledServiceFiles.models(KEY, FORMS, "screening"),
                handlers,
                Optional.empty(),
                BundledServiceFiles.scenariosWithDefaults(KEY, SCENARIOS));
    }

    private static void close(ServiceTaskHandler.Context context) {
        boolean upheld = context.variable("excludedAs")
                .filter(FollowUpDeadlines.NOT_EXCLUDED::equals)
                .isPresent();
        context.setStatus(upheld ? CaseService.Status.GRANTED : CaseService.Status.REFUSED);
    }
}
