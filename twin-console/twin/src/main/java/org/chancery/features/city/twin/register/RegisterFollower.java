package org.chancery.features.city.twin.register;

import static org.chancery.features.city.twin.register.RegisterImporter.COLLECTION;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.chancery.engine.api.EngineException;
import org.chancery.features.city.twin.TwinEvent;
import org.chancery.features.city.twin.TwinJournal;
import org.chancery.features.city.twin.TwinReadModel;
import org.chancery.features.registers.RegisterService.Changes;
import org.chancery.features.registers.RegisterService.Entry;

/** Applies a register's changes to the twin. The position in its feed is committed together with the entities. */
record RegisterFollower(RegisterImporter.ChangeFeed feed, TwinJournal journal, TwinReadModel readModel) {

    private static final int MAX_PAGES_PER_POLL = 10;

    void importChanges(String register, Function<List<Entry>, List<TwinEvent>> mapper) {
        for (int page = 0; page < MAX_PAGES_PER_POLL; page++) {
            String position = readModel.document(COLLECTION, register).orElse("");
            Changes changes;
            try {
                changes = feed.changes(register, position);
            } catch (EngineException.NotFound notDeclared) {
                return;
            }
            if (changes.position().equals(position)) {
                return;
            }
            List<TwinEvent> events = new ArrayList<>(mapper.apply(changes.entries()));
            events.add(new TwinEvent.DocumentStored(COLLECTION, register, Optional.of(changes.position())));
            journal.append(events);
        }
    }
}
