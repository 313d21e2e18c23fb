package org.chancery.console.enactment;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Span;
import java.time.LocalDate;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.chancery.console.workbench.Bench;
import org.chancery.engine.Enactments.Enactment;
import org.chancery.engine.Enactments.Obstacle;
import org.chancery.engine.Enactments.State;
import org.chancery.engine.Enactments.Step;
import org.chancery.engine.Enactments.Terms;

/** Formats releases in the user's language. */
record Words(Bench bench, Locale locale) {

    String state(Enactment enactment) {
        return switch (enactment.state()) {
            case APPROVED -> text("enact.state.APPROVED", effective(enactment.terms()));
            case IN_FORCE ->
                text("enact.state.IN_FORCE", enactment.version().orElseThrow().version());
            default -> text("enact.state." + enactment.state());
        };
    }

    /** Formats a step with its actor and time. */
    String step(Step step) {
        return text(
                "enact.did." + step.state(),
                bench.person(step.by(), locale),
                bench.time().minute(step.at(), locale));
    }

    String reason(Step step) {
        return step.state() == State.FAILED
                ? bench.refusals().text(step.reason(), Map.of(), Map.of(), locale)
                : text("enact.reason.given", step.reason());
    }

    String effective(Terms terms) {
        return terms.effective().map(this::day).orElseGet(() -> text("enact.effective.now"));
    }

    String rule(Terms terms) {
        return terms.cutOver()
                .map(day -> text("enact.rule.on", day(day)))
                .orElseGet(() -> text("enact.rule." + terms.rule()));
    }

    String day(LocalDate day) {
        return bench.time().day(day.atStartOfDay(bench.time().zone()).toInstant(), locale);
    }

    String obstacle(Obstacle obstacle) {
        return bench.refusals().text(obstacle.code(), obstacle.details(), Map.of(), locale);
    }

    Component receipt(Optional<Long> leaf) {
        return leaf.<Component>map(index -> download(
                        "api/receipts/" + index, index + ".receipt", text("enact.receipt.of", String.valueOf(index))))
                .orElseGet(() -> new Span("–"));
    }

    static Anchor download(String address, String file, String text) {
        Anchor link = new Anchor(address, text);
        link.getElement().setAttribute("download", file);
        link.setRouterIgnore(true);
        return link;
    }

    static Paragraph muted(String text) {
        Paragraph muted = new Paragraph(text);
        muted.addClassName("muted");
        return muted;
    }

    private String text(String key, Object... values) {
        return bench.texts().getTranslation(key, locale, values);
    }
}
