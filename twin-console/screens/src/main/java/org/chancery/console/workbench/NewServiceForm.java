package org.chancery.console.workbench;

import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.chancery.console.account.CurrentUser;
import org.chancery.console.shell.LabelledField;
import org.chancery.console.shell.Widgets;

/** Creates a draft of a new service from a {@link NewServiceTemplate}. */
class NewServiceForm extends NewDraftForm {

    private static final String CODE = "[a-z][a-z0-9]{1,19}";
    private static final String LINE = "[^\\p{Cntrl}]+";

    private final transient WorkbenchContext context;
    private final transient NewServiceTemplate template;
    private final transient Consumer<Supplier<String>> createAndOpen;
    private final LabelledField english;
    private final LabelledField chinese;
    private final LabelledField key;
    private final LabelledField office;

    NewServiceForm(WorkbenchContext context, NewServiceTemplate template, Consumer<Supplier<String>> createAndOpen) {
        super("new");
        this.context = context;
        this.template = template;
        this.createAndOpen = createAndOpen;
        chinese = addTextField("chinese", "");
        english = addTextField("english", "");
        key = addTextField("key", text("key.hint"));
        List<String> departments = context.people().departments().stream()
                .filter(code -> code.matches(CODE))
                .sorted()
                .toList();
        office = LabelledField.select(
                "new-office",
                text("office"),
                text("office.none"),
                departments,
                code -> WorkbenchContext.departmentLabel(code, Widgets.departmentName(this, code)));
        fields.add(office);
    }

    @Override
    void submit() {
        if (!validate(chinese, LINE, "chinese")
                || !validate(english, LINE, "english")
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
                        (getLocale().getLanguage().equals("en") ? english : chinese).value(),
                        template.createFiles(key.value(), chinese.value(), english.value(), office.value())
                                .texts()));
    }
}
