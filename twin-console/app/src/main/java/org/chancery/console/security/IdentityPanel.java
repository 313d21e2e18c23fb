package org.chancery.console.security;

import com.vaadin.flow.component.UI;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H2;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Section;
import java.util.List;
import java.util.Optional;
import org.chancery.console.account.CurrentUser;
import org.chancery.console.form.AccountPrefill;
import org.chancery.console.shell.ActionButton;
import org.chancery.console.shell.DateTimeFormats;
import org.chancery.console.shell.ErrorMessages;
import org.chancery.console.shell.FeedbackArea;
import org.chancery.console.shell.KeyValueList;
import org.chancery.console.shell.MessageBanner;
import org.chancery.console.shell.PortalPaths;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.account.IdentityBindingService;
import org.chancery.engine.api.account.SecurityNotice;
import org.chancery.engine.api.account.UserAccount;
import org.chancery.engine.api.node.Engine;

/** Shows whether the user's identity is verified, what they can do about it, and their security notices. */
final class IdentityPanel extends Div {

    private static final String PROOFING_SERVICE = "identity-proofing";
    private static final String CHANGE_SERVICE = "identity-change";

    private final transient Engine engine;
    private final transient ErrorMessages errors;
    private final transient DateTimeFormats time;
    private final FeedbackArea feedback = new FeedbackArea();
    private final Div content = new Div();

    IdentityPanel(Engine engine, ErrorMessages errors, DateTimeFormats time) {
        this.engine = engine;
        this.errors = errors;
        this.time = time;
        setId("identity");
        add(feedback, content);
        refresh();
    }

    private void refresh() {
        errors.reportIn(content, () -> {
            UserAccount account = AccountPrefill.currentAccount(engine);
            account.profile().pendingMove().ifPresent(this::showPendingMove);
            if (CurrentUser.actor().hasRole(Actor.Role.APPLICANT)) {
                showIdentity(account.profile());
            }
            showNotices(identities().listNotices(CurrentUser.actor()));
        });
    }

    private void showPendingMove(UserAccount.PendingMove move) {
        Runnable keep = () -> {
            identities().keepIdentifier(CurrentUser.actor());
            refresh();
            feedback.show(MessageBanner.done(getTranslation("identity.kept"), getTranslation("identity.kept.text")));
        };
        content.add(MessageBanner.problem(
                getTranslation("identity.move"),
                getTranslation("identity.move.text", time.dateTime(move.notBefore(), getLocale()), move.caseNumber()),
                new ActionButton("keep-identity", getTranslation("identity.keep"), () -> feedback.report(errors, keep))
                        .primary()));
    }

    private void showIdentity(UserAccount.Profile profile) {
        KeyValueList facts = new KeyValueList()
                .addItem(getTranslation("users.status"), getTranslation("account.assurance." + profile.assurance()));
        Section section = new Section(new H2(getTranslation("account.assurance")), facts);
        if (profile.verifiedIdentifier().isEmpty()) {
            section.add(new Paragraph(getTranslation(
                    profile.reservedIdentifier().isEmpty() ? "identity.unverified.text" : "identity.lowered.text")));
            findLink(engine, PROOFING_SERVICE, "identity.verify").ifPresent(section::add);
        } else {
            facts.addItem(
                    getTranslation("identity.identifier"),
                    profile.verifiedIdentifier().replaceAll(".(?=.{4})", "•"));
        }
        changeLink(engine).ifPresent(section::add);
        content.add(section);
    }

    /** Returns a link to the service that changes a verified name or number, if the office offers it. */
    static Optional<Paragraph> changeLink(Engine engine) {
        return findLink(engine, CHANGE_SERVICE, "identity.change");
    }

    private static Optional<Paragraph> findLink(Engine engine, String service, String key) {
        return engine.models().services().stream()
                .filter(offered -> offered.key().equals(service))
                .findFirst()
                .map(offered -> new Paragraph(PortalPaths.link(
                        PortalPaths.HOME + "/" + service, UI.getCurrent().getTranslation(key))));
    }

    private void showNotices(List<SecurityNotice> notices) {
        if (!notices.isEmpty()) {
            KeyValueList list = new KeyValueList();
            notices.forEach(notice -> list.addItem(
                    time.dateTime(notice.at(), getLocale()), getTranslation("security.notice." + notice.type())));
            content.add(new Section(
                    new H2(getTranslation("security.notices")),
                    new Paragraph(getTranslation("security.notices.text")),
                    list));
        }
    }

    private IdentityBindingService identities() {
        return engine.service(IdentityBindingService.class);
    }
}
