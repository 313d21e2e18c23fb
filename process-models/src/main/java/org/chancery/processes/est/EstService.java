package org.chancery.processes.est;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.chancery.engine.Cases.Status;
import org.chancery.engine.ServiceBundle;
import org.chancery.engine.Work;
import org.chancery.engine.Work.Effects;
import org.chancery.processes.LegalCounting;
import org.chancery.processes.ShippedFiles;
import org.chancery.rules.LegalClock;

/** Assembles the business registration service for deployment at startup. */
public final class EstService {

    /** Process key. */
    public static final String KEY = "est";

    private static final List<String> FORMS = Stream.concat(
                    Stream.of("est-start", "est-supplement", "est-register", "est-review"),
                    Branch.ALL.stream()
                            .flatMap(branch -> Stream.of("est-" + branch.key(), "est-" + branch.key() + "-remedy")))
            .map(key -> key + ".form")
            .toList();

    private static final String SCENARIOS = """
            all-rejected bank-rejects bar-has-ended barred deadlines-missed granted licence-first minor
            name-taken name-taken-meanwhile overruled registrar-refuses supplement-not-delivered
            supplemented supplemented-in-vain wrong-check-digit""";

    private EstService() {}

    /** @param clock computes deadlines in the office's time zone */
    public static ServiceBundle bundle(LegalClock clock) {
        ReferenceData data = ReferenceData.demonstration();
        Map<String, Work> works = Map.of(
                "estCheck",
                new CheckParticulars(clock, data),
                "estAskSupplement",
                Effects.setting(Status.SUPPLEMENT_ASKED).of(new AskSupplement(clock)),
                "estStartClock",
                Effects.CLOCK.of(new StartClock()),
                "estIssue",
                new IssueLicence(),
                "estPromisedMissed",
                context -> context.set("promisedMissed", true),
                "estStatutoryMissed",
                context -> context.set("statutoryMissed", true),
                "estPackage",
                Effects.setting(Status.GRANTED, Status.GRANTED_IN_PART).of(new DeliverResults()),
                "estRemedied",
                new CloseRemedy(),
                "estRefuse",
                Effects.setting(Status.REFUSED).of(new RefuseRegistration()),
                "estWithdraw",
                Effects.setting(Status.WITHDRAWN).of(EstService::withdraw));
        return new ServiceBundle(
                KEY,
                resources(),
                works,
                Optional.of(new LegalCounting(clock)),
                ShippedFiles.scenariosWithUsual(KEY, SCENARIOS));
    }

    private static void withdraw(Work.Context context) {
        context.status(Status.WITHDRAWN);
        context.set("closed", true);
    }

    private static Map<String, byte[]> resources() {
        Map<String, byte[]> resources = new HashMap<>();
        Stream.of("est.bpmn", "est_en.properties", "est_zh_CN.properties")
                .forEach(name -> resources.put(name, read("/org/chancery/processes/est/" + name)));
        FORMS.forEach(name -> resources.put(name, read("/org/chancery/processes/est/" + name)));
        Stream.of("est-completeness.dmn", "est-invoice-quota.dmn")
                .forEach(name -> resources.put(name, read("/decisions/" + name)));
        return resources;
    }

    private static byte[] read(String resource) {
        try (InputStream in = EstService.class.getResourceAsStream(resource)) {
            return in.readAllBytes();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
