package org.chancery.console.workbench;

import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.chancery.console.access.SignedIn;
import org.chancery.console.shell.Field;
import org.chancery.engine.Edition;

/** Creates a draft from an active version. */
class ChangeForm extends WayToBegin {

    private static final long serialVersionUID = 1;

    private final transient Bench bench;
    private final transient Consumer<Supplier<String>> open;
    private final Field service;
    private final Field what;

    ChangeForm(Bench bench, List<Edition.Deployed> inForce, Consumer<Supplier<String>> open) {
        super("change");
        this.bench = bench;
        this.open = open;
        service = Field.choice(
                "change-service",
                text("service"),
                text("service.none"),
                inForce.stream().map(Edition::text).toList(),
                this::words);
        fields.add(service);
        what = line("what", text("what.hint"));
        button.addClassName("primary");
    }

    private String words(String edition) {
        Edition.Deployed version = (Edition.Deployed) Edition.parse(edition).orElseThrow();
        return getTranslation(
                "workbench.change.version", bench.service(version.service(), getLocale()), version.version());
    }

    @Override
    void begin() {
        if (holds(service, ".+:\\d+", "service")
                && holds(what, ".+", "what")
                && Edition.parse(service.value()).orElse(null) instanceof Edition.Deployed base) {
            open.accept(() -> bench.workbench().drafts().begin(SignedIn.actor(), base, what.value()));
        }
    }
}
