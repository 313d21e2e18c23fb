package org.chancery.console.workbench;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.html.Span;
import java.time.LocalDate;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.chancery.console.shell.ReceiptLink;
import org.chancery.engine.api.workbench.ReleaseService.Blocker;
import org.chancery.engine.api.workbench.ReleaseService.Release;
import org.chancery.engine.api.workbench.ReleaseService.State;
import org.chancery.engine.api.workbench.ReleaseService.Step;
import org.chancery.engine.api.workbench.ReleaseService.Terms;

/** Formats releases in the user's language. */
public record ReleaseFormatter(WorkbenchContext context, Locale locale) {

    public String state(Release release) {
        return switch (release.state()) {
            case APPROVED -> message("enact.state.APPROVED", effectiveDate(release.terms()));
            case IN_FORCE ->
                message("enact.state.IN_FORCE", release.version().orElseThrow().version());
            default -> message("enact.state." + release.state());
        };
    }

    /** Formats a step with its actor and time. */
    public String step(Step step) {
        return message(
                "enact.did." + step.state(),
                context.personName(step.by(), locale),
                context.time().dateTime(step.at(), locale));
    }

    public String reason(Step step) {
        return step.state() == State.FAILED
                ? context.errors().text(step.reason(), Map.of(), Map.of(), locale)
                : message("enact.reason.given", step.reason());
    }

    public String effectiveDate(Terms terms) {
        return terms.effective().map(this::day).orElseGet(() -> message("enact.effective.now"));
    }

    public String migrationRule(Terms terms) {
        return terms.cutOver()
                .map(day -> message("enact.rule.on", day(day)))
                .orElseGet(() -> message("enact.rule." + terms.rule()));
    }

    String day(LocalDate day) {
        return context.time().longDate(day.atStartOfDay(context.time().zone()).toInstant(), locale);
    }

    public String obstacle(Blocker obstacle) {
        return context.errors().text(obstacle.code(), obstacle.details(), Map.of(), locale);
    }

    public Component receiptLink(Optional<Long> leaf) {
        return leaf.<Component>map(index -> new ReceiptLink(
                        "api/receipts/" + index,
                        index + ".receipt",
                        message("enact.receipt.of", String.valueOf(index))))
                .orElseGet(() -> new Span("–"));
    }

    private String message(String key, Object... values) {
        return context.texts().getTranslation(key, locale, values);
    }
}
