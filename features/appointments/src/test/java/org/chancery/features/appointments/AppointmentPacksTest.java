package org.chancery.features.appointments;

import java.util.Map;
import org.chancery.processes.ShippedPacks;
import org.chancery.processes.scenario.PackScenarioRunner;
import org.junit.jupiter.api.Test;

/** Runs the shipped pack that has an office. Its sandbox has a clock that moves, and the official calendar. */
class AppointmentPacksTest {

    /** The National Day holiday of 2026 is 1 to 7 October, and Saturday 10 October is a working day instead. */
    private static final String CALENDAR = """
            it is 2026-09-29 16:40
            the applicant is not verified
            the applicant files as usual
            no visit can be booked at 2026-09-29 16:30
            no visit can be booked at 2026-09-30 12:00
            no visit can be booked at 2026-10-01 10:00
            no visit can be booked at 2026-10-03 10:00
            no visit can be booked at 2026-10-11 10:00
            no visit can be booked at 2026-10-14 09:00
            the applicant books a visit
            the visit is at 2026-09-30 09:00
            the applicant moves the visit to 2026-10-10 10:00
            the applicant moves the visit to 2026-10-13 16:30
            the visit is at 2026-10-13 16:30
            """;

    private static final String FALSE_MARK = """
            it is 2026-11-23 09:00
            the applicant is not verified
            the applicant files as usual
            the applicant books a visit at 2026-11-23 16:00
            identity marks the visit as served
            the applicant books a visit at 2026-11-23 16:00
            the visit is booked
            """;

    @Test
    void scenariosPassWithAWitnessAndReachEveryStep() {
        PackScenarioRunner.assertCovered(ShippedPacks.files("identity-proofing")
                .with(Map.of("calendar.scenario", CALENDAR, "false-mark.scenario", FALSE_MARK)));
    }
}
