package org.chancery.features.ratings;

import org.chancery.engine.api.model.ModelFiles;
import org.chancery.processes.ShippedPacks;
import org.chancery.processes.comparison.ModelDiffPropertyTest;
import org.chancery.rules.TestCalendar;

class FollowUpModelDiffTest extends ModelDiffPropertyTest {

    @Override
    protected ModelFiles shipped() {
        return ModelFiles.read(ShippedPacks.bundlesFor("ratings", TestCalendar.legalClock())
                .getFirst()
                .resources());
    }
}
