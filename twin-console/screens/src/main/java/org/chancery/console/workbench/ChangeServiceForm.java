package org.chancery.console.workbench;

import java.text.Collator;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.chancery.console.account.CurrentUser;
import org.chancery.console.shell.LabelledField;
import org.chancery.engine.api.model.ModelRevisionRef;

/** Creates a draft from an active version. */
class ChangeServiceForm extends NewDraftForm {

    private final transient WorkbenchContext context;
    private final transient Consumer<Supplier<String>> createAndOpen;
    private final transient Map<String, String> titles;
    private final LabelledField service;
    private final LabelledField description;

    ChangeServiceForm(
            WorkbenchContext context,
            List<ModelRevisionRef.DeployedVersion> activeVersions,
            Consumer<Supplier<String>> createAndOpen) {
        super("change");
        this.context = context;
        this.createAndOpen = createAndOpen;
        titles = context.serviceTitles(getLocale());
        service = LabelledField.select(
                "change-service",
                text("service"),
                text("service.none"),
                activeVersions.stream()
                        .map(ModelRevisionRef::text)
                        .sorted(Comparator.comparing(this::versionLabel, Collator.getInstance(getLocale())))
                        .toList(),
                this::versionLabel);
        fields.add(service);
        description = addTextField("what", text("what.hint"));
        button.addClassName("primary");
    }

    private String versionLabel(String ref) {
        ModelRevisionRef.DeployedVersion version =
                (ModelRevisionRef.DeployedVersion) ModelRevisionRef.parse(ref).orElseThrow();
        return getTranslation("workbench.change.version", titles.get(version.service()), version.version());
    }

    @Override
    void submit() {
        if (validate(service, ".+:\\d+", "service")
                && validate(description, ".+", "what")
                && ModelRevisionRef.parse(service.value()).orElse(null)
                        instanceof ModelRevisionRef.DeployedVersion base) {
            createAndOpen.accept(() ->
                    context.workbench().drafts().createFromVersion(CurrentUser.actor(), base, description.value()));
        }
    }
}
