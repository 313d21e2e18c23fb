package org.chancery.features.registers.console;

import static org.chancery.console.page.HtmlElements.anchor;
import static org.chancery.console.page.HtmlElements.element;
import static org.chancery.console.page.HtmlElements.emptyState;
import static org.chancery.console.page.HtmlElements.field;
import static org.chancery.console.page.HtmlElements.form;
import static org.chancery.console.page.HtmlElements.input;
import static org.chancery.console.page.HtmlElements.paragraph;
import static org.chancery.console.page.HtmlElements.text;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.chancery.console.page.HtmlPage;
import org.chancery.console.page.HtmlTable;
import org.chancery.engine.api.Actor;
import org.chancery.features.registers.RegisterDeclaration;
import org.chancery.features.registers.RegisterField;
import org.chancery.features.registers.RegisterService.Entry;
import org.chancery.features.registers.RegisterService.Page;
import org.jsoup.nodes.Element;
import org.jsoup.nodes.Node;

/** Searches a register. The URL has the indexed {@code field}, the prefix {@code q} and the position {@code after}. */
final class RegisterSearchWriter extends RegisterPageWriter {

    private static final int MAX_FIELDS = 4;

    RegisterSearchWriter(RegisterContext context, HtmlPage page, Actor reader, String name) {
        super(context, page, reader, name);
    }

    /** A personal register cannot be searched, so it gets only its heading. */
    void write() {
        page.back(root(reader), t("registers.all"))
                .heading(formatter.title())
                .lead(t("registers.kept-by", page.departmentName(declaration.custodian())));
        if (register.custodian()) {
            page.add(paragraph(anchor(url("/loads"), t("registers.loads.title"))));
        }
        if (declaration.notice().isPresent()) {
            page.add(paragraph(noticeLink("", "public-notices.full-text")));
        }
        if (declaration.personal()) {
            return;
        }
        String index = declaration.indexes().contains(page.parameter("field")) ? page.parameter("field") : "";
        String field = index.isEmpty() ? declaration.key() : index;
        String prefix = page.parameter("q");
        String after = page.parameter("after");
        Page found = context.registers().search(reader, declaration.name(), field, prefix, after);
        Element pager = element("div", "pager");
        if (!after.isEmpty()) {
            pager.appendChild(anchor(url("", "field", index, "q", prefix), t("registers.first-page")));
        } else if (index.isEmpty()
                && RegisterEntryWriter.isKey(prefix)
                && found.entries().stream().noneMatch(entry -> entry.key().equals(prefix))) {
            pager.appendChild(anchor(url("/entry", "key", prefix), t("registers.prove-absence", prefix)));
        }
        found.next()
                .ifPresent(next -> pager.appendChild(
                        anchor(url("", "field", index, "q", prefix, "after", next), t("registers.next-page"))));
        page.add(
                searchForm(index, prefix),
                found.entries().isEmpty()
                        ? emptyState(t(prefix.isEmpty() ? "registers.empty" : "registers.no-match"))
                        : results(found.entries(), field),
                pager);
    }

    private Element searchForm(String index, String prefix) {
        boolean indexed = !declaration.indexes().isEmpty();
        String key = formatter.label(declaration.key());
        Element query = input("register-query", "q", prefix)
                .attr("maxlength", String.valueOf(RegisterDeclaration.MAX_KEY_LENGTH))
                .attr("autofocus", !prefix.isEmpty() && page.parameter("after").isEmpty());
        Element form = form(
                url(""),
                t("registers.search"),
                field(indexed ? t("registers.starts-with") : t("registers.key-starts-with", key), "", query));
        if (indexed) {
            Element select = element("select", "", element("option", "", key).val(""))
                    .id("register-field")
                    .attr("name", "field");
            declaration
                    .indexes()
                    .forEach(name -> select.appendChild(element("option", "", formatter.label(name))
                            .val(name)
                            .attr("selected", name.equals(index))));
            form.prependChild(field(t("registers.search-by"), "", select));
        }
        return form.addClass("register-form");
    }

    /** Shows the key, the searched field and the first other public fields. */
    private Element results(List<Entry> entries, String searched) {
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
        HtmlTable table = new HtmlTable(
                t("registers.results"),
                Stream.concat(fields.stream().map(formatter::label), Stream.of(t("registers.latest")))
                        .toList());
        for (Entry entry : entries) {
            List<Node> cells = new ArrayList<>();
            cells.add(anchor(url("/entry", "key", entry.key()), entry.key()));
            fields.stream()
                    .skip(1)
                    .forEach(field -> cells.add(text(HtmlTable.abbreviate(formatter.value(entry, field)))));
            cells.add(text(t(entry.closed() ? "registers.closed-from" : "registers.applies-from", entry.validFrom())));
            table.addRow(cells);
        }
        return table.element();
    }
}
