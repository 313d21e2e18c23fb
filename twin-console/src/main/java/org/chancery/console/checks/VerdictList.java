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
import org.chancery.console.shell.DiagramNames;
import org.chancery.console.shell.Notice;
import org.chancery.console.workbench.Bench;
import org.chancery.console.workbench.OpenDraft;
import org.chancery.console.workbench.Tab;
import org.chancery.engine.Checks.Verdict;
import org.chancery.engine.EngineException.ModelRefused.Finding;

/**
 * Shows whether a draft can be released, then its findings by file, errors first, each linked to its element in the
 * editor. The {@code data-found} attribute is {@code errors}, {@code warnings} or {@code none}.
 */
public class VerdictList extends Div {

    private static final long serialVersionUID = 1;

    /** A malicious file can have tens of thousands of findings. */
    private static final int MOST_LISTED = 200;

    private record Entry(Finding finding, String kind) {}

    private final transient Bench bench;
    private final transient OpenDraft draft;
    private final transient Map<String, String> texts;

    /** @param verdict the check result for the draft's current files */
    public VerdictList(Bench bench, OpenDraft draft, Verdict verdict) {
        this.bench = bench;
        this.draft = draft;
        this.texts = draft.texts(getLocale());
        addClassName("checks");
        add(summary(verdict.errors().size(), verdict.warnings().size()));
        Stream.concat(
                        verdict.errors().stream().map(found -> new Entry(found, "ERROR")),
                        verdict.warnings().stream().map(found -> new Entry(found, "WARNING")))
                .collect(Collectors.groupingBy(
                        entry -> entry.finding().resource(), LinkedHashMap::new, Collectors.toList()))
                .forEach((file, entries) -> add(file(file, entries)));
    }

    private Notice summary(int errors, int warnings) {
        String found = errors > 0 ? "errors" : warnings > 0 ? "warnings" : "none";
        getElement().setAttribute("data-found", found);
        return new Notice(
                errors > 0 ? Notice.Kind.PROBLEM : warnings > 0 ? Notice.Kind.NOTE : Notice.Kind.DONE,
                getTranslation("checks." + found, errors, warnings),
                getTranslation("checks." + found + ".text"));
    }

    private Section file(String file, List<Entry> entries) {
        DiagramNames diagram = DiagramNames.in(draft.files().texts().getOrDefault(file, ""));
        UnorderedList list = new UnorderedList();
        entries.stream().limit(MOST_LISTED).forEach(entry -> list.add(item(entry, diagram)));
        Section section =
                new Section(file.isEmpty() ? new H2(getTranslation("checks.all-files")) : new H2(new Code(file)), list);
        if (entries.size() > MOST_LISTED) {
            section.add(new Paragraph(getTranslation("checks.more", entries.size() - MOST_LISTED)));
        }
        return section;
    }

    private ListItem item(Entry entry, DiagramNames diagram) {
        Finding finding = entry.finding();
        Span kind = new Span(getTranslation("edit.mark." + entry.kind()));
        kind.addClassName("checks-kind");
        Div place = new Div(place(finding, diagram));
        if (!name(finding.element(), diagram).equals(finding.element())) {
            place.add(new Code(finding.element()));
        }
        place.addClassName("checks-place");
        ListItem item = new ListItem(kind, place, new Paragraph(bench.finding(finding, texts, getLocale())));
        item.getElement().setAttribute("data-kind", entry.kind()).setAttribute("data-code", finding.code());
        return item;
    }

    private Component place(Finding finding, DiagramNames diagram) {
        String element = finding.element();
        String name = element.isEmpty() ? getTranslation("edit.whole-file") : name(element, diagram);
        if (!draft.files().texts().containsKey(finding.resource())) {
            return new Span(name); // a file that is missing cannot be opened
        }
        return new Anchor(Tab.EDIT.address(draft.id(), "file", finding.resource(), "element", element), name);
    }

    /** Names a flow by its source and target, since most flows have no name. */
    private String name(String element, DiagramNames diagram) {
        return Optional.ofNullable(diagram.ways().get(element))
                .map(way -> own(way.from(), diagram) + " → " + own(way.to(), diagram))
                .orElseGet(() -> own(element, diagram));
    }

    private String own(String element, DiagramNames diagram) {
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
