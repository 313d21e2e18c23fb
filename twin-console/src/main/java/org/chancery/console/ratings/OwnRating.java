package org.chancery.console.ratings;

import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H2;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Section;
import com.vaadin.flow.dom.Element;
import java.util.Optional;
import org.chancery.console.access.SignedIn;
import org.chancery.console.shell.Field;
import org.chancery.console.shell.Notice;
import org.chancery.console.shell.Refusals;
import org.chancery.engine.Actor;
import org.chancery.engine.Cases;
import org.chancery.engine.Engine;
import org.chancery.engine.EngineException;
import org.chancery.engine.Ratings;
import org.chancery.engine.Ratings.Grade;
import org.chancery.engine.Ratings.Rating;

/** The section of an ended case's page in which the applicant rates it or sees the rating's outcome. */
public class OwnRating extends Section {

    private static final long serialVersionUID = 1;

    private final transient Ratings ratings;
    private final transient Refusals refusals;
    private final Div outcome = new Div();
    private final Div body = new Div();
    private transient Shown shown;
    private Grade chosen;

    private record Shown(String number, boolean open, Optional<Rating> given) {}

    public OwnRating(Engine engine, Refusals refusals) {
        this.ratings = engine.workplace().ratings();
        this.refusals = refusals;
        addClassName("own-rating");
        outcome.getElement().setAttribute("tabindex", "-1");
        add(new H2(getTranslation("rate.title")), outcome, body);
        setVisible(false);
    }

    /**
     * Updates the panel without disturbing typed input.
     *
     * @param present whether the case's current state is shown
     */
    public void show(Cases.Summary summary, boolean present) {
        Actor actor = SignedIn.actor();
        boolean asked = present && summary.ended().isPresent() && actor.is(Actor.Role.APPLICANT);
        show(asked ? read(summary.number()) : new Shown(summary.number(), false, Optional.empty()));
    }

    private Shown read(String number) {
        return new Shown(number, ratings.mayRate(SignedIn.actor(), number), ratings.of(SignedIn.actor(), number));
    }

    private void show(Shown now) {
        if (now.equals(shown)) {
            return;
        }
        shown = now;
        setVisible(now.open() || now.given().isPresent());
        outcome.removeAll();
        body.removeAll();
        now.given().ifPresent(this::given);
        if (now.open()) {
            form();
        }
    }

    private void given(Rating rating) {
        body.add(new Paragraph(getTranslation("rate.given", getTranslation("grade." + rating.grade()))));
        rating.excluded()
                .ifPresent(reason -> body.add(
                        new Paragraph(getTranslation("rate.excluded", getTranslation("exclusion." + reason)))));
        Div links = new Div();
        links.addClassName("links");
        rating.followUp()
                .ifPresent(number -> links.add(new Anchor("case/" + number, getTranslation("rate.follow", number))));
        if (rating.grade().isBad() && rating.followUp().isEmpty()) {
            body.add(new Paragraph(getTranslation("rate.unfollowed")));
        }
        links.add(new Anchor("ratings", getTranslation("rate.public")));
        body.add(links);
    }

    private void form() {
        chosen = null;
        Field comment = Field.text(
                "rating-comment",
                getTranslation("rate.comment"),
                getTranslation("rate.comment.hint", String.valueOf(Ratings.LONGEST_COMMENT)));
        Field phone = Field.line("rating-phone", getTranslation("rate.phone"), getTranslation("rate.phone.hint"));
        Div more = new Div(comment, phone);
        more.setVisible(false);
        Element grades = new Element("fieldset").setAttribute("class", "grades");
        grades.appendChild(new Element("legend").setText(getTranslation("rate.question")));
        for (Grade grade : Grade.values()) {
            Element radio = new Element("input").setAttribute("type", "radio").setAttribute("name", "grade");
            radio.addEventListener("change", change -> {
                chosen = grade;
                more.setVisible(grade.isBad());
            });
            grades.appendChild(
                    new Element("label").appendChild(radio, Element.createText(getTranslation("grade." + grade))));
        }
        NativeButton send = new NativeButton(getTranslation("rate.send"), click -> send(comment, phone));
        send.addClassNames("action", "primary");
        Paragraph hint = new Paragraph(getTranslation("rate.hint"));
        hint.addClassName("muted");
        Div choice = new Div();
        choice.getElement().appendChild(grades);
        body.add(hint, choice, more, send);
    }

    private void send(Field comment, Field phone) {
        Notice told = chosen == null ? problem(getTranslation("rate.choose")) : rate(comment.value(), phone.value());
        outcome.removeAll();
        outcome.add(told);
        outcome.getElement().callJsFunction("focus");
    }

    private Notice rate(String comment, String phone) {
        try {
            ratings.rate(SignedIn.actor(), shown.number(), chosen, comment, phone);
            show(read(shown.number()));
            return new Notice(Notice.Kind.DONE, getTranslation("rate.thanks"), "");
        } catch (EngineException.InvalidInput unfit) {
            return problem(String.join(" ", refusals.problems(unfit, getLocale())));
        } catch (EngineException refusal) {
            return refusals.notice(refusal, getLocale());
        }
    }

    private Notice problem(String text) {
        return new Notice(Notice.Kind.PROBLEM, getTranslation("rate.refused"), text);
    }
}
