package org.chancery.demo.office;

import java.util.Optional;
import java.util.function.Supplier;
import org.chancery.engine.scenario.ScenarioPlayback;

/**
 * One planned run of a scenario.
 *
 * @param scenario the key of its service and the name of its file
 * @param share the part of its actions to play, from 0 to 1. Below 1, it leaves a case open.
 * @param ongoingDays see {@link DemoPlan.History#ongoing}
 */
record DemoRun(
        String scenario,
        DemoPlan plan,
        Supplier<ScenarioPlayback> playback,
        double share,
        Optional<Integer> ongoingDays) {}
