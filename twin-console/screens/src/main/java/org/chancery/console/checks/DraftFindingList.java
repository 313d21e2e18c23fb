package org.chancery.console.checks;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.Code;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H2;
import com.vaadin.flow.component.html.ListItem;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Section;
import com.vaadin.flow.component.html.Span;
import com.vaadin.flow.component.html.UnorderedList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.chancery.console.shell.BpmnElementNames;
import org.chancery.console.shell.MessageBanner;
import org.chancery.console.shell.Widgets;
import org.chancery.console.workbench.DraftSession;
import org.chancery.console.workbench.DraftTab;
import org.chancery.console.workbench.WorkbenchContext;
import org.chancery.engine.api.EngineException.ModelRefused.Finding;
import org.chancery.engine.api.workbench.ModelCheckService.Result;

/**
 * Shows whether a draft can be released, then its findings by file, errors first, each linked to its element in the
 * editor. The {@code data-found} attribute is {@code errors}, {@code warnings} or {@code none}.
 */
public class DraftFindingList extends Div {

    /** A malicious file can have tens of thousands of findings. */
    private static final int MAX_PER_FILE = 200;

    private record Entry(Finding finding, String kind) {}

    private final transient WorkbenchContext context;
    private final transient DraftSession draft;
    private final transient Map<String, String> texts;

    /** @param result the check result for the draft's current files */
    public DraftFindingList(WorkbenchContext context, DraftSession draft, Result result) {
        this.context = context;
        this.draft = draft;
        this.texts = draft.texts(getLocale());
        addClassName("checks");
        add(summary(result.errors().size(), result.warnings().size()));
        Stream.concat(
                        result.errors().stream().map(found -> new Entry(found, "ERROR")),
                        result.warnings().stream().map(found -> new Entry(found, "WARNING")))
                .collect(Collectors.groupingBy(
                        entry -> entry.finding().resource(), LinkedHashMap::new, Collectors.toList()))
                .forEach((file, entries) -> add(fileSection(file, entries)));
    }

    private MessageBanner summary(int errors, int warnings) {
        String found = errors > 0 ? "errors" : warnings > 0 ? "warnings" : "none";
        getElement().setAttribute("data-found", found);
        return new MessageBanner(
                errors > 0
                        ? MessageBanner.Kind.PROBLEM
                        : warnings > 0 ? MessageBanner.Kind.NOTE : MessageBanner.Kind.DONE,
                getTranslation("checks." + found, errors, warnings),
                getTranslation("checks." + found + ".text"));
    }

    private Section fileSection(String file, List<Entry> entries) {
        BpmnElementNames diagram = BpmnElementNames.parse(draft.files().texts().getOrDefault(file, ""));
        UnorderedList list = new UnorderedList();
        entries.stream().limit(MAX_PER_FILE).forEach(entry -> list.add(item(entry, diagram)));
        Section section =
                new Section(file.isEmpty() ? new H2(getTranslation("checks.all-files")) : new H2(new Code(file)), list);
        if (entries.size() > MAX_PER_FILE) {
            section.add(new Paragraph(getTranslation("checks.more", entries.size() - MAX_PER_FILE)));
        }
        return section;
    }

    private ListItem item(Entry entry, BpmnElementNames diagram) {
        Finding finding = entry.finding();
        Span kind = Widgets.span("checks-kind", getTranslation("edit.mark." + entry.kind()));
        Div location = new Div(locationLink(finding, diagram));
        if (!displayName(finding.element(), diagram).equals(finding.element())) {
            location.add(new Code(finding.element()));
        }
        location.addClassName("checks-place");
        ListItem item = new ListItem(kind, location, new Paragraph(context.formatFinding(finding, texts, getLocale())));
        item.getElement().setAttribute("data-kind", entry.kind()).setAttribute("data-code", finding.code());
        return item;
    }

    private Component locationLink(Finding finding, BpmnElementNames diagram) {
        String element = finding.element();
        String name = element.isEmpty() ? getTranslation("edit.whole-file") : displayName(element, diagram);
        if (!draft.files().texts().containsKey(finding.resource())) {
            return new Span(name); // a file that is missing cannot be opened
        }
        return new Anchor(DraftTab.EDIT.url(draft.id(), "file", finding.resource(), "element", element), name);
    }

    /** Names a flow by its source and target, since most flows have no name. */
    private String displayName(String element, BpmnElementNames diagram) {
        return Optional.ofNullable(diagram.flows().get(element))
                .map(flow -> elementName(flow.from(), diagram) + " → " + elementName(flow.to(), diagram))
                .orElseGet(() -> elementName(element, diagram));
    }

    private String elementName(String element, BpmnElementNames diagram) {
        return element.isEmpty()
                ? ""
                : Stream.of(
                                texts.get("element." + element),
                                texts.get("field." + element),
                                texts.get("decision." + element),
                                diagram.names().get(element))
                        .filter(name -> name != null && !name.isBlank())
                        .findFirst()
                        .orElse(element);
    }
}
