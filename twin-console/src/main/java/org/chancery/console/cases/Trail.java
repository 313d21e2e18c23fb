package org.chancery.console.cases;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.ListItem;
import com.vaadin.flow.component.html.NativeDetails;
import com.vaadin.flow.component.html.OrderedList;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Span;
import com.vaadin.flow.component.html.UnorderedList;
import com.vaadin.flow.router.QueryParameters;
import com.vaadin.flow.router.RouterLink;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import org.chancery.console.access.People;
import org.chancery.console.shell.ModelTexts;
import org.chancery.console.shell.OfficeTime;
import org.chancery.engine.Cases;
import org.chancery.engine.Engine;

/**
 * Lists a case's steps, grouped by ledger entry, each with its receipt. Technical details (variables, decisions,
 * internal states) are collapsed.
 */
class Trail extends Div {

    private static final long serialVersionUID = 1;

    /** URL parameter that selects the case's state after a given entry. */
    static final String AT = "at";

    private final transient StepWords words;
    private final transient OfficeTime time;
    private final transient People people;
    private final transient Elements elements;
    private final transient Engine engine;
    private final transient Map<String, String> modelTexts;
    private final String number;
    private final long shown;

    /** @param shown the entry whose state is displayed; matches no entry for the current state */
    Trail(
            String number,
            long shown,
            String definitionId,
            Elements elements,
            List<Cases.Step> steps,
            ModelTexts texts,
            OfficeTime time,
            People people,
            Engine engine) {
        this.number = number;
        this.shown = shown;
        this.engine = engine;
        this.modelTexts = texts.of(definitionId, getLocale());
        this.elements = elements;
        this.words = new StepWords(definitionId, texts, time, getLocale(), this::getTranslation);
        this.time = time;
        this.people = people;
        addClassName("trail");
        if (steps.isEmpty()) {
            add(new Paragraph(getTranslation("trail.none")));
            return;
        }
        Map<Long, List<Cases.Step>> leaves = new TreeMap<>();
        steps.forEach(step ->
                leaves.computeIfAbsent(step.leaf(), leaf -> new ArrayList<>()).add(step));
        OrderedList list = new OrderedList();
        leaves.forEach((leaf, together) -> list.add(item(leaf, together)));
        add(list);
    }

    private ListItem item(long leaf, List<Cases.Step> together) {
        Cases.Step first = together.get(0);
        Span at = new Span(time.second(first.at(), getLocale()));
        at.addClassName("trail-time");
        Span who = new Span(who(first));
        who.addClassName("trail-who");
        Div line = new Div(at, who);
        line.addClassName("trail-line");
        UnorderedList plain = new UnorderedList();
        UnorderedList technical = new UnorderedList();
        int decisions = 0;
        for (Cases.Step step : together) {
            boolean told = StepWords.isPlain(step, elements);
            if (told) {
                ListItem said = new ListItem(words.plain(step) + besides(step));
                OtherSide.of(step).map(this::links).ifPresent(said::add);
                if (step.transition().equals("decision")) {
                    said.add(new RerunPanel(engine, modelTexts, number, leaf, decisions++));
                }
                plain.add(said);
            }
            if (!told || !step.details().isEmpty()) {
                technical.add(new ListItem(words.technical(step)));
            }
        }
        ListItem item = new ListItem(line);
        if (plain.getComponentCount() > 0) {
            plain.addClassName("trail-steps");
            item.add(plain);
        }
        Anchor receipt = new Anchor("receipts/" + number + "/" + leaf, getTranslation("trail.receipt"));
        receipt.getElement().setAttribute("download", true);
        receipt.setRouterIgnore(true);
        receipt.setAriaLabel(getTranslation("trail.receipt.of", String.valueOf(leaf)));
        Span place = new Span(getTranslation("trail.leaf", String.valueOf(leaf)));
        Div foot = new Div(place, receipt, then(leaf));
        foot.addClassName("trail-foot");
        item.add(foot);
        if (leaf == shown) {
            item.getElement().setAttribute("aria-current", "true");
        }
        if (technical.getComponentCount() > 0) {
            NativeDetails more =
                    new NativeDetails(getTranslation("trail.technical", technical.getComponentCount()), technical);
            item.add(more);
        }
        return item;
    }

    private Div links(OtherSide other) {
        String entry = String.valueOf(other.entry());
        Anchor receipt = new Anchor(other.receipt(), getTranslation("trail.other.receipt"));
        receipt.getElement().setAttribute("download", other.shard() + "-" + entry + ".receipt");
        receipt.setRouterIgnore(true);
        Div links = new Div(new Anchor(other.inLedger(), getTranslation("trail.other", entry, other.shard())), receipt);
        links.addClassName("links");
        return links;
    }

    /** Links to the case's state after this entry, unless that state is already displayed. */
    private Component then(long leaf) {
        if (leaf == shown) {
            return new Span(getTranslation("trail.then.shown"));
        }
        RouterLink then = new RouterLink(getTranslation("trail.then"), CaseView.class, number);
        then.setQueryParameters(QueryParameters.of(AT, String.valueOf(leaf)));
        then.getElement().setAttribute("aria-label", getTranslation("trail.then.of", String.valueOf(leaf)));
        return then;
    }

    /** Names the other person in a step: the task's recipient, or the person a substitute acted for. */
    private String besides(Cases.Step step) {
        if (!(step.details().get("personId") instanceof String person)) {
            return "";
        }
        String name = people.name(person, getLocale()).orElseGet(() -> getTranslation(people.unnamed(person)));
        return getTranslation(step.transition().equals("stood-in") ? "trail.for" : "trail.to", name);
    }

    private String who(Cases.Step step) {
        if (step.actor().isEmpty()) {
            return getTranslation("person.engine");
        }
        Locale locale = getLocale();
        String name = people.name(step.actor(), locale).orElseGet(() -> getTranslation(people.unnamed(step.actor())));
        String organisation = step.organisation();
        return organisation.isEmpty() ? name : getTranslation("person.of", name, getTranslation("org." + organisation));
    }
}
