package org.chancery.console.workbench;

import java.util.function.Consumer;
import java.util.function.Supplier;
import org.chancery.console.account.CurrentUser;
import org.chancery.console.shell.LabelledField;

/** Creates a draft of a new service from a {@link NewServiceTemplate}. */
class NewServiceForm extends NewDraftForm {

    private static final String CODE = "[a-z][a-z0-9]{1,19}";

    private final transient WorkbenchContext context;
    private final transient NewServiceTemplate template;
    private final transient Consumer<Supplier<String>> createAndOpen;
    private final LabelledField title;
    private final LabelledField key;
    private final LabelledField office;

    NewServiceForm(WorkbenchContext context, NewServiceTemplate template, Consumer<Supplier<String>> createAndOpen) {
        super("new");
        this.context = context;
        this.template = template;
        this.createAndOpen = createAndOpen;
        title = addTextField("name", "");
        key = addTextField("key", text("key.hint"));
        office = addTextField("office", text("office.hint"));
    }

    @Override
    void submit() {
        if (!validate(title, "[^\\p{Cntrl}]+", "name")
                || !validate(key, CODE, "key")
                || !validate(office, CODE, "office")) {
            return;
        }
        if (context.activeVersion(key.value()).isPresent()) {
            showError(text("key.taken"));
            return;
        }
        createAndOpen.accept(() -> context.workbench()
                .drafts()
                .create(
                        CurrentUser.actor(),
                        key.value(),
                        title.value(),
                        template.createFiles(key.value(), title.value(), office.value())
                                .texts()));
    }
}
