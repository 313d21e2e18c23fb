package org.chancery.console.workbench;

import java.util.function.Consumer;
import java.util.function.Supplier;
import org.chancery.console.access.SignedIn;
import org.chancery.console.shell.Field;
import org.chancery.processes.Starter;

/** Begins a new service with the {@link Starter}. */
class StarterForm extends WayToBegin {

    private static final long serialVersionUID = 1;

    private final transient Bench bench;
    private final transient Consumer<Supplier<String>> open;
    private final Field title;
    private final Field key;
    private final Field office;

    StarterForm(Bench bench, Consumer<Supplier<String>> open) {
        super("new");
        this.bench = bench;
        this.open = open;
        title = line("name", "");
        key = line("key", text("key.hint"));
        office = line("office", text("office.hint"));
    }

    @Override
    void begin() {
        if (!holds(title, "[^\\p{Cntrl}]+", "name")
                || !holds(key, Starter.CODE, "key")
                || !holds(office, Starter.CODE, "office")) {
            return;
        }
        if (bench.inForce(key.value()).isPresent()) {
            say(text("key.taken"));
            return;
        }
        open.accept(() -> bench.workbench()
                .drafts()
                .create(
                        SignedIn.actor(),
                        key.value(),
                        title.value(),
                        Starter.files(key.value(), title.value(), office.value()).texts()));
    }
}
