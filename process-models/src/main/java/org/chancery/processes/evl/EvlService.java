package org.chancery.processes.evl;

import java.util.Map;
import java.util.Optional;
import org.chancery.engine.Cases;
import org.chancery.engine.Ratings;
import org.chancery.engine.ServiceBundle;
import org.chancery.engine.Work;
import org.chancery.engine.Work.Effects;
import org.chancery.processes.ShippedFiles;
import org.chancery.rules.LegalClock;

/** Assembles the rating follow-up service for deployment at startup. Its cases are started by poor ratings. */
public final class EvlService {

    /** Process key. */
    public static final String KEY = Ratings.FOLLOW_UP;

    private static final String FORMS = "contact fix reply call-back respond review";
    private static final String SCENARIOS = "appeal-succeeds late-and-unproven malicious put-right";

    private EvlService() {}

    /** @param clock computes deadlines in the office's time zone */
    public static ServiceBundle bundle(LegalClock clock) {
        DueDates dates = new DueDates(clock);
        Map<String, Work> works = Map.of(
                "evlStartClock", Effects.CLOCK.of(dates::start),
                "evlContactMissed", context -> context.set("contactMissed", true),
                "evlPromiseAnswer", DueDates::promiseAnswer,
                "evlNoteAnswer", DueDates::noteAnswer,
                "evlOfferAppeal", dates::offerAppeal,
                "evlTakeAppeal", dates::takeAppeal,
                "evlReopen", dates::reopen,
                "evlClose",
                        Effects.setting(Cases.Status.GRANTED, Cases.Status.REFUSED)
                                .of(EvlService::close));
        return new ServiceBundle(
                KEY,
                ShippedFiles.models(KEY, FORMS, "screening"),
                works,
                Optional.empty(),
                ShippedFiles.scenariosWithUsual(KEY, SCENARIOS));
    }

    private static void close(Work.Context context) {
        boolean stands = context.variable("excludedAs")
                .filter(DueDates.NOT_EXCLUDED::equals)
                .isPresent();
        context.status(stands ? Cases.Status.GRANTED : Cases.Status.REFUSED);
    }
}
