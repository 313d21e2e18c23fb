package org.chancery.features.city.console.effects;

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
import org.chancery.console.shell.AbstractConsoleView;
import org.chancery.console.shell.DateTimeFormats;
import org.chancery.console.shell.ErrorMessages;
import org.chancery.console.shell.PublicLayout;
import org.chancery.console.shell.ReceiptLink;
import org.chancery.console.shell.Widgets;
import org.chancery.engine.Engine;
import org.chancery.engine.EngineException;
import org.chancery.features.city.api.CityCaseService;
import org.chancery.features.city.api.CityCaseService.Effect;
import org.chancery.features.city.twin.CityVocabulary;
import org.chancery.features.city.twin.DigitalTwin;
import org.springframework.beans.factory.ObjectProvider;

/** Describes the state before and after each closed city case, presenting bad and good outcomes alike. */
@Route(value = "city/effects", layout = PublicLayout.class)
@AnonymousAllowed
public class CityEffectsView extends AbstractConsoleView {

    private static final int MAX_EFFECTS = 100;

    public CityEffectsView(
            Engine engine, ObjectProvider<DigitalTwin> twins, DateTimeFormats time, ErrorMessages errors) {
        super("effects.title");
        addClassName("effects");
        add(new H1(t("effects.title")), Widgets.lead(t("effects.lead")));
        DigitalTwin twin = twins.getIfAvailable();
        if (twin == null) {
            add(emptyState("effects.no-twin"));
            return;
        }
        try {
            List<Effect> effects = engine.service(CityCaseService.class).effects(MAX_EFFECTS);
            add(effects.isEmpty() ? emptyState("effects.none") : summary(effects));
            effects.forEach(effect -> add(effectSection(effect, twin, time)));
        } catch (EngineException error) {
            add(errors.banner(error, getLocale()));
        }
        Paragraph check = new Paragraph(t("effects.check") + " ");
        check.add(new Anchor("verify", t("login.verify")));
        add(new H2(t("effects.how")), new Paragraph(t("effects.how.text")), check);
    }

    private Div emptyState(String key) {
        return Widgets.emptyState(t(key));
    }

    private Paragraph summary(List<Effect> effects) {
        Function<EffectDirection, Long> countOf = direction -> effects.stream()
                .filter(effect -> EffectDirection.of(effect) == direction)
                .count();
        return new Paragraph(t(
                "effects.count",
                effects.size(),
                countOf.apply(EffectDirection.BETTER),
                countOf.apply(EffectDirection.UNCHANGED),
                countOf.apply(EffectDirection.WORSE)));
    }

    private Section effectSection(Effect effect, DigitalTwin twin, DateTimeFormats time) {
        String language = getLocale().getLanguage().equals("en") ? "en" : "zh-CN";
        EffectDirection direction = EffectDirection.of(effect);
        Span verdict = Widgets.span("tag", t("effects.change." + direction));
        H2 place = new H2(twin.publicName(effect.subject(), language).orElse(t("effects.unnamed")));
        Anchor receipt = new ReceiptLink(
                "api/receipts/" + effect.leaf(),
                effect.caseNumber() + ".receipt",
                t("effects.receipt", effect.caseNumber()));
        Paragraph closed = Widgets.hint(t("effects.closed", time.dateTime(effect.at(), getLocale())) + " ");
        closed.add(receipt);
        Section section = new Section(new Div(place, verdict), new Paragraph(describe(effect, direction)));
        String forecast =
                effect.metric().equals(CityVocabulary.TRAVEL_TIME) ? "effects.without.travelTime" : "effects.without";
        effect.baseline().ifPresent(without -> section.add(new Paragraph(t(forecast, without))));
        section.add(closed);
        section.addClassNames("effect", "effect-" + direction.name().toLowerCase(Locale.ROOT));
        return section;
    }

    private String describe(Effect effect, EffectDirection direction) {
        String quantity = EffectDirection.hasKnownDirection(effect) ? effect.metric() : "other";
        String measured = t("effects.of." + quantity, effect.before(), effect.after(), effect.metric());
        if (direction == EffectDirection.UNCHANGED || effect.before() <= 0 || quantity.equals("trusted")) {
            return measured;
        }
        double share = Math.abs(effect.after() / effect.before() - 1);
        return t(effect.after() < effect.before() ? "effects.less" : "effects.more", measured, share);
    }
}
