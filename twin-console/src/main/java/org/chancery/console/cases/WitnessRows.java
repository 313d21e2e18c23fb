package org.chancery.console.cases;

import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H3;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Span;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.chancery.console.shell.OfficeTime;
import org.chancery.console.shell.Rows;
import org.chancery.engine.Witnessed;
import org.chancery.engine.Witnessed.Stated;
import org.chancery.ledger.JudgeSilence;

/** Shows, per witness, how far it has cosigned the log and checked a case, and when. */
class WitnessRows extends Div {

    private static final long serialVersionUID = 1;

    private final transient OfficeTime time;

    /** Each state has its own icon, so that it does not depend on colour alone. */
    private enum Mark {
        DONE,
        WAITS,
        FOUND
    }

    WitnessRows(List<Witnessed> witnesses, OfficeTime time) {
        this.time = time;
        addClassName("witnessed");
        Rows rows = new Rows(t("seal.witnesses"), List.of(t("seal.witness"), t("seal.cosigned"), t("seal.judged")));
        witnesses.forEach(one -> rows.row(new Span(one.witness()), cosigned(one), judged(one)));
        add(new H3(t("seal.witnesses")), rows);
    }

    private Div cosigned(Witnessed one) {
        String words = one.cosigned()
                .map(signed -> t(
                        one.isCosigned() ? "seal.cosigned.all" : "seal.cosigned.part",
                        String.valueOf(signed.upTo()),
                        String.valueOf(one.newest())))
                .orElseGet(() -> t("seal.cosigned.none"));
        return cell(
                one.isCosigned() ? Mark.DONE : Mark.WAITS,
                words,
                one.cosigned().map(Witnessed.Cosigned::at),
                one.trouble().map(why -> t("seal.cosigned.trouble", why)));
    }

    private Div judged(Witnessed one) {
        return cell(
                mark(one),
                one.stated().map(said -> stated(one, said)).orElseGet(() -> t("seal.judged.none")),
                one.stated().map(Stated::at),
                one.silence().map(this::silence));
    }

    private static Mark mark(Witnessed one) {
        if (one.stated()
                .filter(said -> said.deviations() > said.recorded() || said.notJudged() > 0)
                .isPresent()) {
            return Mark.FOUND;
        }
        return one.isJudged() ? Mark.DONE : Mark.WAITS;
    }

    private String stated(Witnessed one, Stated said) {
        List<String> told = new ArrayList<>();
        count("seal.judged.deviations", said.deviations()).ifPresent(told::add);
        count("seal.judged.recorded", said.recorded()).ifPresent(told::add);
        count("seal.judged.notjudged", said.notJudged()).ifPresent(told::add);
        if (told.isEmpty()) {
            told.add(t("seal.judged.clean"));
        }
        if (!one.isJudged()) {
            told.add(t("seal.judged.newest", String.valueOf(one.newest())));
        }
        return t("seal.judged.to", String.valueOf(said.upTo()), String.join(t("seal.judged.and"), told));
    }

    private Optional<String> count(String key, long many) {
        return many == 0 ? Optional.empty() : Optional.of(t(key, String.valueOf(many)));
    }

    private String silence(JudgeSilence silence) {
        return t(silence.lasting() ? "seal.judged.stopped" : "seal.judged.silent", silence.why());
    }

    private Div cell(Mark mark, String words, Optional<Instant> at, Optional<String> why) {
        Paragraph said = new Paragraph(words);
        said.addClassNames("mark", "mark-" + mark.name().toLowerCase(Locale.ROOT));
        Paragraph when =
                new Paragraph(at.map(one -> time.second(one, getLocale())).orElse("–"));
        when.addClassName("muted");
        Div cell = new Div(said, when);
        why.map(Paragraph::new).ifPresent(cell::add);
        return cell;
    }

    private String t(String key, Object... parameters) {
        return getTranslation(key, parameters);
    }
}
