package org.chancery.console.cases;

import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H2;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Section;
import com.vaadin.flow.component.html.Span;
import com.vaadin.flow.router.BeforeEvent;
import com.vaadin.flow.router.HasUrlParameter;
import com.vaadin.flow.router.Route;
import com.vaadin.flow.router.RouterLink;
import jakarta.annotation.security.PermitAll;
import java.util.List;
import org.chancery.console.access.People;
import org.chancery.console.access.SignedIn;
import org.chancery.console.city.CaseExhibits;
import org.chancery.console.city.ExhibitsPanel;
import org.chancery.console.clock.ClockPanel;
import org.chancery.console.clock.ClockPanels;
import org.chancery.console.erasures.ErasureWords;
import org.chancery.console.erasures.OwnErasure;
import org.chancery.console.papers.Folders;
import org.chancery.console.ratings.OwnRating;
import org.chancery.console.shell.LiveChanges;
import org.chancery.console.shell.ModelTexts;
import org.chancery.console.shell.Notice;
import org.chancery.console.shell.OfficeTime;
import org.chancery.console.shell.Refusals;
import org.chancery.console.shell.Screen;
import org.chancery.console.shell.TermNames;
import org.chancery.engine.Cases;
import org.chancery.engine.Engine;
import org.chancery.engine.EngineException;
import org.chancery.engine.Seals;
import org.chancery.engine.Shards;
import org.chancery.engine.Tasks;

/** Shows a case: its status, its data and each step with its ledger entry. */
@Route("case")
@PermitAll
public class CaseView extends Screen implements HasUrlParameter<String> {

    private static final long serialVersionUID = 1;

    /** Selects the current state of a case. */
    static final long NOW = -1;

    private record Shown(long at, Cases.View view, List<Cases.Step> steps, List<Tasks.Task> mine, Seals.Seal seal) {

        Shown with(Seals.Seal other) {
            return new Shown(at, view, steps, mine, other);
        }
    }

    private final transient Engine engine;
    private final transient ModelTexts texts;
    private final transient OfficeTime time;
    private final transient People people;
    private final Div past = new Div();
    private final CaseHead head;
    private final ClockPanel clock;
    private final CaseDiagram diagram;
    private final CaseStanding standing;
    private final CaseFacts facts;
    private final transient Folders folders;
    private final Div papers = new Div();
    private final Section trail = new Section();
    private final SealPanel seal;
    private final Section seals;
    private final transient Refusals refusals;
    private transient TypedGrounds typed = new TypedGrounds();
    private final OwnErasure own;
    private final OwnRating rating;
    private final RatedCase rated;
    private final ExhibitsPanel evidence;
    private transient Shown shown;
    private String number = "";
    private long at = NOW;
    private long told = NOW;

    public CaseView(
            Engine engine,
            Shards shards,
            ModelTexts texts,
            OfficeTime time,
            People people,
            Refusals refusals,
            ErasureWords erasures,
            ClockPanels clocks,
            Folders folders,
            CaseExhibits exhibits,
            LiveChanges live) {
        super("case.title");
        this.engine = engine;
        this.texts = texts;
        this.time = time;
        this.people = people;
        this.refusals = refusals;
        this.head = new CaseHead(shards, time);
        this.clock = clocks.panel();
        this.diagram = new CaseDiagram(engine, texts);
        this.standing = new CaseStanding(texts);
        this.facts = new CaseFacts(texts);
        this.folders = folders;
        this.seal = new SealPanel(time);
        this.seals = new Section(seal);
        this.rating = new OwnRating(engine, refusals);
        this.rated = new RatedCase(engine, texts, time, H2::new);
        this.evidence = exhibits.panel(H2::new);
        this.own = new OwnErasure(engine, refusals, erasures);
        addClassNames("wide", "case-page");
        RouterLink back = new RouterLink(t("case.back"), CasesView.class);
        back.addClassName("back");
        past.addClassName("case-past");
        papers.addClassName("case-papers");
        Div where = new Div(diagram, standing);
        where.addClassName("where");
        Div below = new Div(facts, trail);
        below.addClassName("below");
        add(back, past, head, clock, rating, rated, where, evidence, seals, papers, below, own);
        live.refresh(this, this::show);
    }

    @Override
    public void setParameter(BeforeEvent event, String caseNumber) {
        number = caseNumber;
        at = event.getLocation()
                .getQueryParameters()
                .getSingleParameter(Trail.AT)
                .map(leaf -> leaf(caseNumber, leaf))
                .orElse(NOW);
        typed = new TypedGrounds();
        told = NOW;
        past.removeAll();
        shown = null; // force a redraw, even if the URL is unchanged
        papers.removeAll();
        show();
        if (at == NOW) {
            papers.add(folders.panel(number, H2::new));
        } else {
            // the link that leads here is far down the page
            past.getElement().setAttribute("tabindex", "-1").executeJs("this.focus(); this.scrollIntoView()");
        }
    }

    private static long leaf(String caseNumber, String text) {
        if (!text.matches("\\d{1,18}")) {
            throw new EngineException.NotFound("transition", caseNumber + "/" + text);
        }
        return Long.parseLong(text);
    }

    /** Called on every change in the system. Redraws only if this case has changed. */
    private void show() {
        Cases.View view = at == NOW
                ? engine.cases().view(SignedIn.actor(), number)
                : engine.cases().view(SignedIn.actor(), number, at);
        rating.show(view.summary(), at == NOW);
        rated.show(number);
        List<Cases.Step> steps = engine.cases().trail(SignedIn.actor(), number);
        List<Tasks.Task> mine = at == NOW ? engine.tasks().inbox(SignedIn.actor(), number) : List.of();
        Seals.Seal signed = at == NOW || shown == null ? engine.seals().of(SignedIn.actor(), number) : shown.seal();
        Shown now = new Shown(at, view, steps, mine, shown == null ? signed : signed.after(shown.seal()));
        Shown before = shown;
        shown = now;
        if (before == null || !now.equals(before.with(now.seal()))) {
            show(now);
        } else if (!now.equals(before)) {
            // Witnesses sign constantly, and redrawing a link under the pointer would lose the click.
            past(now);
            seal(view, now.seal());
        }
    }

    private void show(Shown now) {
        Cases.View view = now.view();
        past(now);
        retitle(view.summary().title().isEmpty() ? number : view.summary().title());
        head.show(view.summary());
        clock.show(now.at() == NOW ? number : "");
        diagram.show(view);
        Elements elements = Elements.in(engine.models().diagram(view.definitionId()));
        standing.show(view, elements, now.mine(), now.at() == NOW);
        facts.show(view);
        evidence.show(number);
        seal(view, now.seal());
        trail.removeAll();
        trail.add(
                new H2(t("trail.title")),
                pageLink(),
                new Trail(number, now.at(), view.definitionId(), elements, now.steps(), texts, time, people, engine));
    }

    /**
     * Marks a past state with a banner and hides actions that apply only to the current state. An unchanged banner is
     * not redrawn, because screen readers would announce it again.
     */
    private void past(Shown now) {
        seals.setVisible(now.at() == NOW);
        own.show(number);
        own.setVisible(own.isVisible() && now.at() == NOW);
        if (told == now.at()) {
            return;
        }
        told = now.at();
        past.removeAll();
        if (told == NOW) {
            return;
        }
        RouterLink back = new RouterLink(t("case.past.back"), CaseView.class, number);
        back.addClassNames("action", "primary");
        now.steps().stream()
                .filter(step -> step.leaf() == now.at())
                .findFirst()
                .ifPresent(step -> past.add(new Notice(
                        Notice.Kind.NOTE,
                        t("case.past", String.valueOf(now.at()), time.second(step.at(), getLocale())),
                        t("case.past.text"),
                        back)));
    }

    private void seal(Cases.View view, Seals.Seal now) {
        TermNames names = new TermNames(view.definitionId(), texts, time, getLocale(), this::getTranslation);
        seal.show(
                number,
                now,
                new DeviationItem.Shared(
                        engine.seals(), number, view.definitionId(), refusals, time, people, typed, names));
    }

    private Paragraph pageLink() {
        Anchor page = new Anchor("receipts/" + number, t("case.page"));
        page.getElement().setAttribute("download", true);
        page.setRouterIgnore(true);
        Paragraph link = new Paragraph(page, new Span(t("case.page.hint")));
        link.addClassName("case-proof");
        return link;
    }
}
