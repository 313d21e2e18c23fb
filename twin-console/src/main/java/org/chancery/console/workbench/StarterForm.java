package org.chancery.console.workbench;

import java.util.function.Consumer;
import java.util.function.Supplier;
import org.chancery.console.access.SignedIn;
import org.chancery.console.shell.Field;

/** Creates a draft of a new service from a {@link Beginning}. */
class StarterForm extends WayToBegin {

    private static final long serialVersionUID = 1;
    private static final String CODE = "[a-z][a-z0-9]{1,19}";

    private final transient Bench bench;
    private final transient Beginning beginning;
    private final transient Consumer<Supplier<String>> open;
    private final Field title;
    private final Field key;
    private final Field office;

    StarterForm(Bench bench, Beginning beginning, Consumer<Supplier<String>> open) {
        super("new");
        this.bench = bench;
        this.beginning = beginning;
        this.open = open;
        title = line("name", "");
        key = line("key", text("key.hint"));
        office = line("office", text("office.hint"));
    }

    @Override
    void begin() {
        if (!holds(title, "[^\\p{Cntrl}]+", "name") || !holds(key, CODE, "key") || !holds(office, CODE, "office")) {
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
                        beginning
                                .files(key.value(), title.value(), office.value())
                                .texts()));
    }
}
