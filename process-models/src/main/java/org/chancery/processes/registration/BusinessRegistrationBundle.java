package org.chancery.processes.registration;

import java.util.Map;
import org.chancery.engine.CaseService.Status;
import org.chancery.engine.ServiceBundle;
import org.chancery.engine.ServiceTaskHandler;
import org.chancery.engine.ServiceTaskHandler.Effects;
import org.chancery.processes.ShippedPacks;
import org.chancery.rules.LegalClock;

/** Assembles the business registration service for deployment at startup. */
public final class BusinessRegistrationBundle {

    /** Process key. */
    public static final String KEY = "est";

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
        return ShippedPacks.bundle(ShippedPacks.files("business-registration"), handlers, clock);
    }

    private static void withdraw(ServiceTaskHandler.Context context) {
        context.setStatus(Status.WITHDRAWN);
        context.setVariable("closed", true);
    }
}
