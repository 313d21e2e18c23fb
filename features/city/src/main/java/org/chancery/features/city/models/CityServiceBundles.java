package org.chancery.features.city.models;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.chancery.engine.ServiceBundle;
import org.chancery.processes.BundledServiceFiles;
import org.chancery.processes.LegalBusinessCalendar;
import org.chancery.rules.LegalClock;

/** The services deployed on a node with a twin. They have no applicants: alerts and operators start their cases. */
public final class CityServiceBundles {

    private CityServiceBundles() {}

    /** @param clock computes deadlines in the office's time zone */
    public static List<ServiceBundle> bundles(LegalClock clock) {
        return List.of(
                bundle("iot", "inspect", "watch triage", "household-meter not-needed once-more", clock),
                bundle(
                        "ctt",
                        "choose override mend",
                        "watch level plan autonomy keep",
                        "by-itself not-trusted operator-chooses operator-declines signal-refuses sign-refuses"
                                + " left-in-force",
                        clock),
                bundle(
                        "cte",
                        "sign serve",
                        "watch tier step measures",
                        "orange-and-lifted not-signed no-warning second-case post-refuses",
                        clock));
    }

    private static ServiceBundle bundle(
            String key, String forms, String decisions, String scenarios, LegalClock clock) {
        return new ServiceBundle(
                key,
                BundledServiceFiles.models(key, forms, decisions),
                Map.of(),
                Optional.of(new LegalBusinessCalendar(clock)),
                BundledServiceFiles.scenarios(key, scenarios));
    }
}
