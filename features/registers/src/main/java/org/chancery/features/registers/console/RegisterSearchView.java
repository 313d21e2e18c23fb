package org.chancery.features.registers.console;

import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.router.BeforeEnterEvent;
import com.vaadin.flow.router.Route;
import com.vaadin.flow.server.auth.AnonymousAllowed;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.chancery.console.shell.ConsoleNavigator;
import org.chancery.console.shell.LabelledField;
import org.chancery.console.shell.SimpleForm;
import org.chancery.console.shell.Widgets;
import org.chancery.features.registers.RegisterDeclaration;
import org.chancery.features.registers.RegisterField;
import org.chancery.features.registers.RegisterService.Entry;
import org.chancery.features.registers.RegisterService.Page;
import org.jsoup.nodes.Node;

/** Searches a register. The URL has the indexed {@code field}, the prefix {@code q} and the position {@code after}. */
@Route(value = AbstractRegisterView.ROUTE, layout = RegisterLayout.class)
@AnonymousAllowed
public class RegisterSearchView extends AbstractRegisterView {

    private static final int MAX_FIELDS = 4;

    RegisterSearchView(RegisterContext context) {
        super(context);
        addClassName("wide");
    }

    @Override
    void show(BeforeEnterEvent event) {
        RegisterDeclaration declaration = register.declaration();
        addHeading("registers", t("registers.all"), formatter.title());
        add(Widgets.lead(t("registers.kept-by", Widgets.departmentName(this, declaration.custodian()))));
        if (register.custodian()) {
            add(new Paragraph(new Anchor(url("/loads"), t("registers.loads.title"))));
        }
        if (declaration.personal()) {
            add(register.custodian() ? exactKeyForm() : new Paragraph(t("registers.personal.text")));
            return;
        }
        String index = declaration.indexes().contains(parameter("field")) ? parameter("field") : "";
        String field = index.isEmpty() ? declaration.key() : index;
        String prefix = parameter("q");
        Page page = context.registers()
                .search(RegistersConsoleModule.reader(), declaration.name(), field, prefix, parameter("after"));

        add(searchForm(index, prefix));
        if (page.entries().isEmpty()) {
            add(Widgets.emptyState(t(prefix.isEmpty() ? "registers.empty" : "registers.no-match")));
        } else {
            addResults(page.entries(), field);
        }
        Div pager = Widgets.box("pager");
        if (!parameter("after").isEmpty()) {
            pager.add(new Anchor(url("", "field", index, "q", prefix), t("registers.first-page")));
        } else if (index.isEmpty()
                && RegisterEntryView.isKey(prefix)
                && page.entries().stream().noneMatch(entry -> entry.key().equals(prefix))) {
            pager.add(new Anchor(url("/entry", "key", prefix), t("registers.prove-absence", prefix)));
        }
        page.next()
                .ifPresent(next -> pager.add(
                        new Anchor(url("", "field", index, "q", prefix, "after", next), t("registers.next-page"))));
        add(pager);
    }

    /** Opens the entry by its reference, so that the key is in no URL. */
    private SimpleForm exactKeyForm() {
        SimpleForm form = Widgets.styled(new SimpleForm(context.errors()), "register-form");
        String label = formatter.label(register.declaration().key());
        LabelledField key = form.addField(
                        "q", LabelledField.textInput("register-query", label, t("registers.personal.text")))
                .with("maxlength", String.valueOf(RegisterDeclaration.MAX_KEY_LENGTH))
                .with("autocomplete", "off");
        return form.onSubmit(t("registers.search"), () -> {
            String reference = context.registers()
                    .locate(
                            RegistersConsoleModule.reader(),
                            register.declaration().name(),
                            key.value());
            ConsoleNavigator.navigate(url("/entry", "key", reference));
        });
    }

    private SimpleForm searchForm(String index, String prefix) {
        RegisterDeclaration declaration = register.declaration();
        SimpleForm form = Widgets.styled(new SimpleForm(context.errors()), "register-form");
        LabelledField field = form.addField(
                "field",
                LabelledField.select(
                        "register-field",
                        t("registers.search-by"),
                        formatter.label(declaration.key()),
                        List.copyOf(declaration.indexes()),
                        formatter::label));
        field.inputElement()
                .getChildren()
                .forEach(option -> option.setAttribute("selected", index.equals(option.getAttribute("value"))));
        field.setValue(index);
        field.setVisible(!declaration.indexes().isEmpty());
        String label = declaration.indexes().isEmpty()
                ? t("registers.key-starts-with", formatter.label(declaration.key()))
                : t("registers.starts-with");
        LabelledField text = form.addField("q", LabelledField.textInput("register-query", label, ""))
                .with("maxlength", String.valueOf(RegisterDeclaration.MAX_KEY_LENGTH));
        text.setValue(prefix);
        if (!prefix.isEmpty() && parameter("after").isEmpty()) {
            text.inputElement().callJsFunction("focus"); // the search has replaced the focused form
        }
        return form.onSubmit(
                t("registers.search"),
                () -> ConsoleNavigator.navigate(url("", "field", field.value(), "q", text.value())));
    }

    /** Shows the key, the searched field and the first other public fields. */
    private void addResults(List<Entry> entries, String searched) {
        RegisterDeclaration declaration = register.declaration();
        List<String> fields = Stream.concat(
                        Stream.of(declaration.key(), searched),
                        formatter.fields().stream()
                                .filter(field -> !field.personal())
                                .map(RegisterField::key)
                                .filter(key ->
                                        !key.equals(declaration.fileHash().orElse(""))))
                .distinct()
                .limit(MAX_FIELDS)
                .toList();
        StaticTable table = new StaticTable(
                t("registers.results"),
                Stream.concat(fields.stream().map(formatter::label), Stream.of(t("registers.latest")))
                        .toList());
        for (Entry entry : entries) {
            List<Node> cells = new ArrayList<>();
            cells.add(StaticTable.anchor(url("/entry", "key", entry.key()), entry.key()));
            fields.stream()
                    .skip(1)
                    .forEach(field ->
                            cells.add(StaticTable.text(StaticTable.abbreviate(formatter.value(entry, field)))));
            cells.add(StaticTable.text(
                    t(entry.closed() ? "registers.closed-from" : "registers.applies-from", entry.validFrom())));
            table.addRow(cells);
        }
        add(table.toComponent());
    }
}
