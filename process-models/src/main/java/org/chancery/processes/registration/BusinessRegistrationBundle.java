package org.chancery.processes.registration;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.chancery.engine.CaseService.Status;
import org.chancery.engine.ServiceBundle;
import org.chancery.engine.ServiceTaskHandler;
import org.chancery.engine.ServiceTaskHandler.Effects;
import org.chancery.processes.BundledServiceFiles;
import org.chancery.processes.LegalBusinessCalendar;
import org.chancery.rules.LegalClock;

/** Assembles the business registration service for deployment at startup. */
public final class BusinessRegistrationBundle {

    /** Process key. */
    public static final String KEY = "est";

    private static final List<String> FORMS = Stream.concat(
                    Stream.of("est-start", "est-supplement", "est-register", "est-review"),
                    DepartmentBranch.ALL.stream()
                            .flatMap(branch -> Stream.of("est-" + branch.key(), "est-" + branch.key() + "-remedy")))
            .map(key -> key + ".form")
            .toList();

    private static final String SCENARIOS = """
            all-rejected bank-rejects bar-has-ended barred deadlines-missed granted licence-first minor
            name-taken name-taken-meanwhile overruled registrar-refuses supplement-not-delivered
            supplemented supplemented-in-vain wrong-check-digit""";

    private BusinessRegistrationBundle() {}

    /** @param clock computes deadlines in the office's time zone */
    public static ServiceBundle bundle(LegalClock clock) {
        RegistrationReferenceData data = RegistrationReferenceData.demo();
        Map<String, ServiceTaskHandler> handlers = Map.of(
                "estCheck",
                new CheckApplicationHandler(clock, data),
                "estAskSupplement",
                Effects.settingStatus(Status.SUPPLEMENT_ASKED).declareFor(new RequestCorrectionHandler(clock)),
                "estStartClock",
                Effects.CLOCK.declareFor(new StartRegistrationClockHandler()),
                "estIssue",
                new IssueLicenceHandler(),
                "estPromisedMissed",
                context -> context.setVariable("promisedMissed", true),
                "estStatutoryMissed",
                context -> context.setVariable("statutoryMissed", true),
                "estPackage",
                Effects.settingStatus(Status.GRANTED, Status.GRANTED_IN_PART).declareFor(new DeliverResultsHandler()),
                "estRemedied",
                new CloseRemedyHandler(),
                "estRefuse",
                Effects.settingStatus(Status.REFUSED).declareFor(new RejectRegistrationHandler()),
                "estWithdraw",
                Effects.settingStatus(Status.WITHDRAWN).declareFor(BusinessRegistrationBundle::withdraw));
        return new ServiceBundle(
                KEY,
                resources(),
                handlers,
                Optional.of(new LegalBusinessCalendar(clock)),
                BundledServiceFiles.scenariosWithDefaults(KEY, SCENARIOS));
    }

    private static void withdraw(ServiceTaskHandler.Context context) {
        context.setStatus(Status.WITHDRAWN);
        context.setVariable("closed", true);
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
        try (InputStream in = BusinessRegistrationBundle.class.getResourceAsStream(resource)) {
            return in.readAllBytes();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
