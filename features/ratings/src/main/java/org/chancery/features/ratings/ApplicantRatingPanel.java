package org.chancery.features.ratings;

import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H2;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Section;
import com.vaadin.flow.dom.Element;
import java.util.Optional;
import org.chancery.console.account.CurrentUser;
import org.chancery.console.shell.ConsoleModule;
import org.chancery.console.shell.ErrorMessages;
import org.chancery.console.shell.LabelledField;
import org.chancery.console.shell.MessageBanner;
import org.chancery.console.shell.PortalPaths;
import org.chancery.console.shell.Widgets;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.cases.CaseService;
import org.chancery.engine.api.node.Engine;
import org.chancery.features.ratings.RatingService.Grade;
import org.chancery.features.ratings.RatingService.Rating;

/** The section of an ended case's page in which the applicant rates it or sees the rating's outcome. */
class ApplicantRatingPanel extends Section implements ConsoleModule.CasePanel {

    private final transient RatingService ratings;
    private final transient ErrorMessages errors;
    private final Div outcome = new Div();
    private final Div body = new Div();
    private transient ViewState shown;
    private Grade selectedGrade;

    private record ViewState(String number, boolean canRate, Optional<Rating> rating) {}

    ApplicantRatingPanel(Engine engine, ErrorMessages errors) {
        this.ratings = engine.service(RatingService.class);
        this.errors = errors;
        addClassName("own-rating");
        outcome.getElement().setAttribute("tabindex", "-1");
        add(new H2(getTranslation("rate.title")), outcome, body);
        setVisible(false);
    }

    /** Does not disturb typed input. */
    @Override
    public void show(CaseService.Summary summary, boolean current) {
        Actor actor = CurrentUser.actor();
        boolean applicable = current && summary.ended().isPresent() && actor.hasRole(Actor.Role.APPLICANT);
        show(applicable ? load(summary.number()) : new ViewState(summary.number(), false, Optional.empty()));
    }

    private ViewState load(String number) {
        return new ViewState(
                number, ratings.canRate(CurrentUser.actor(), number), ratings.find(CurrentUser.actor(), number));
    }

    private void show(ViewState now) {
        if (now.equals(shown)) {
            return;
        }
        shown = now;
        setVisible(now.canRate() || now.rating().isPresent());
        outcome.removeAll();
        body.removeAll();
        now.rating().ifPresent(this::showRating);
        if (now.canRate()) {
            showForm();
        }
    }

    private void showRating(Rating rating) {
        body.add(new Paragraph(getTranslation("rate.given", getTranslation("grade." + rating.grade()))));
        rating.excluded()
                .ifPresent(reason -> body.add(
                        new Paragraph(getTranslation("rate.excluded", getTranslation("exclusion." + reason)))));
        Div links = Widgets.box("links");
        rating.followUp()
                .ifPresent(number -> links.add(new Anchor("case/" + number, getTranslation("rate.follow", number))));
        if (rating.grade().isNegative() && rating.followUp().isEmpty()) {
            body.add(new Paragraph(getTranslation("rate.unfollowed")));
        }
        links.add(PortalPaths.link(RatingsController.PATH, getTranslation("rate.public")));
        body.add(links);
    }

    private void showForm() {
        selectedGrade = null;
        LabelledField comment = LabelledField.textArea(
                "rating-comment",
                getTranslation("rate.comment"),
                getTranslation("rate.comment.hint", String.valueOf(RatingService.MAX_COMMENT_LENGTH)));
        LabelledField phone = LabelledField.textInput(
                "rating-phone", getTranslation("rate.phone"), getTranslation("rate.phone.hint"));
        Div more = new Div(comment, phone);
        more.setVisible(false);
        Element grades = new Element("fieldset").setAttribute("class", "grades");
        grades.appendChild(new Element("legend").setText(getTranslation("rate.question")));
        for (Grade grade : Grade.values()) {
            Element radio = new Element("input").setAttribute("type", "radio").setAttribute("name", "grade");
            radio.addEventListener("change", change -> {
                selectedGrade = grade;
                more.setVisible(grade.isNegative());
            });
            grades.appendChild(
                    new Element("label").appendChild(radio, Element.createText(getTranslation("grade." + grade))));
        }
        NativeButton send = new NativeButton(getTranslation("rate.send"), click -> submit(comment, phone));
        send.addClassNames("action", "primary");
        Paragraph hint = Widgets.muted(getTranslation("rate.hint"));
        Div choice = new Div();
        choice.getElement().appendChild(grades);
        body.add(hint, choice, more, send);
    }

    private void submit(LabelledField comment, LabelledField phone) {
        MessageBanner banner = selectedGrade == null
                ? errorBanner(getTranslation("rate.choose"))
                : rate(comment.value(), phone.value());
        outcome.removeAll();
        outcome.add(banner);
        outcome.getElement().callJsFunction("focus");
    }

    private MessageBanner rate(String comment, String phone) {
        try {
            ratings.rate(CurrentUser.actor(), shown.number(), selectedGrade, comment, phone);
            show(load(shown.number()));
            return new MessageBanner(MessageBanner.Kind.DONE, getTranslation("rate.thanks"), "");
        } catch (EngineException.InvalidInput invalid) {
            return errorBanner(String.join(" ", errors.problems(invalid, getLocale())));
        } catch (EngineException error) {
            return errors.banner(error, getLocale());
        }
    }

    private MessageBanner errorBanner(String text) {
        return new MessageBanner(MessageBanner.Kind.PROBLEM, getTranslation("rate.refused"), text);
    }
}
