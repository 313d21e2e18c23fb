package org.chancery.console.effects;

import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H1;
import com.vaadin.flow.component.html.H2;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Section;
import com.vaadin.flow.component.html.Span;
import com.vaadin.flow.router.Route;
import com.vaadin.flow.server.auth.AnonymousAllowed;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import org.chancery.console.shell.OfficeTime;
import org.chancery.console.shell.PublicLayout;
import org.chancery.console.shell.Refusals;
import org.chancery.console.shell.Screen;
import org.chancery.engine.Dispatch.Effect;
import org.chancery.engine.Engine;
import org.chancery.engine.EngineException;
import org.chancery.twin.Terms;
import org.chancery.twin.Twin;
import org.springframework.beans.factory.ObjectProvider;

/** Describes the state before and after each closed city case, presenting bad and good outcomes alike. */
@Route(value = "city/effects", layout = PublicLayout.class)
@AnonymousAllowed
public class EffectsView extends Screen {

    private static final long serialVersionUID = 1;
    private static final int MOST = 100;

    public EffectsView(Engine engine, ObjectProvider<Twin> twins, OfficeTime time, Refusals refusals) {
        super("effects.title");
        addClassName("effects");
        Paragraph lead = new Paragraph(t("effects.lead"));
        lead.addClassName("lead");
        add(new H1(t("effects.title")), lead);
        Twin twin = twins.getIfAvailable();
        if (twin == null) {
            add(empty("effects.no-twin"));
            return;
        }
        try {
            List<Effect> effects = engine.controlRoom().dispatch().effects(MOST);
            add(effects.isEmpty() ? empty("effects.none") : count(effects));
            effects.forEach(effect -> add(told(effect, twin, time)));
        } catch (EngineException refusal) {
            add(refusals.notice(refusal, getLocale()));
        }
        Paragraph check = new Paragraph(t("effects.check") + " ");
        check.add(new Anchor("verify", t("login.verify")));
        add(new H2(t("effects.how")), new Paragraph(t("effects.how.text")), check);
    }

    private Div empty(String key) {
        Div empty = new Div(new Paragraph(t(key)));
        empty.addClassName("empty");
        return empty;
    }

    private Paragraph count(List<Effect> effects) {
        Function<Change, Long> of = change ->
                effects.stream().filter(effect -> Change.of(effect) == change).count();
        return new Paragraph(t(
                "effects.count",
                effects.size(),
                of.apply(Change.BETTER),
                of.apply(Change.UNCHANGED),
                of.apply(Change.WORSE)));
    }

    private Section told(Effect effect, Twin twin, OfficeTime time) {
        String language = getLocale().getLanguage().equals("en") ? "en" : "zh-CN";
        Change change = Change.of(effect);
        Span verdict = new Span(t("effects.change." + change));
        verdict.addClassName("tag");
        H2 place = new H2(twin.publicName(effect.subject(), language).orElse(t("effects.unnamed")));
        Anchor receipt = new Anchor("api/receipts/" + effect.leaf(), t("effects.receipt", effect.caseNumber()));
        receipt.getElement().setAttribute("download", effect.caseNumber() + ".receipt");
        receipt.setRouterIgnore(true);
        Paragraph closed = new Paragraph(t("effects.closed", time.minute(effect.at(), getLocale())) + " ");
        closed.addClassName("hint");
        closed.add(receipt);
        Section section = new Section(new Div(place, verdict), new Paragraph(sentence(effect, change)));
        String forecast = effect.what().equals(Terms.TRAVEL_TIME) ? "effects.without.travelTime" : "effects.without";
        effect.without().ifPresent(without -> section.add(new Paragraph(t(forecast, without))));
        section.add(closed);
        section.addClassNames("effect", "effect-" + change.name().toLowerCase(Locale.ROOT));
        return section;
    }

    private String sentence(Effect effect, Change change) {
        String what = Change.isKnown(effect) ? effect.what() : "other";
        String measured = t("effects.of." + what, effect.before(), effect.after(), effect.what());
        if (change == Change.UNCHANGED || effect.before() <= 0 || what.equals("trusted")) {
            return measured;
        }
        double share = Math.abs(effect.after() / effect.before() - 1);
        return t(effect.after() < effect.before() ? "effects.less" : "effects.more", measured, share);
    }
}
