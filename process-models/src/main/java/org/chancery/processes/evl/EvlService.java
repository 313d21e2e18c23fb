package org.chancery.processes.evl;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.chancery.engine.Cases;
import org.chancery.engine.Ratings;
import org.chancery.engine.ServiceBundle;
import org.chancery.engine.Work;
import org.chancery.engine.Work.Effects;
import org.chancery.processes.ShippedScenarios;
import org.chancery.rules.LegalClock;

/** The service as the application starts it. Nobody applies for it: a bad rating opens its cases. */
public final class EvlService {

    /** Process key. */
    public static final String KEY = Ratings.FOLLOW_UP;

    private static final String SCENARIOS = "appeal-succeeds late-and-unproven malicious put-right";

    private EvlService() {}

    /** @param clock counts the deadlines; its zone is the office's */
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
                KEY, resources(), works, Optional.empty(), Map.of(), ShippedScenarios.of(KEY, SCENARIOS));
    }

    private static void close(Work.Context context) {
        boolean stands = context.variable("excludedAs")
                .filter(DueDates.NOT_EXCLUDED::equals)
                .isPresent();
        context.status(stands ? Cases.Status.GRANTED : Cases.Status.REFUSED);
    }

    private static Map<String, byte[]> resources() {
        Map<String, byte[]> resources = new HashMap<>();
        Stream.concat(
                        Stream.of("evl.bpmn", "evl_en.properties", "evl_zh_CN.properties"),
                        Stream.of("contact", "fix", "reply", "call-back", "respond", "review")
                                .map(form -> "evl-" + form + ".form"))
                .forEach(name -> resources.put(name, read(name)));
        resources.put("evl-screening.dmn", read("/decisions/evl-screening.dmn"));
        return resources;
    }

    private static byte[] read(String resource) {
        try (InputStream in = EvlService.class.getResourceAsStream(resource)) {
            return in.readAllBytes();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
