package org.chancery.console.documents;

import com.vaadin.flow.component.Text;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Span;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.chancery.console.account.AccountStore;
import org.chancery.console.account.DisplayNameResolver;
import org.chancery.console.shell.Widgets;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.account.UserAccount;

/** Resolves mentions in comments: {@code @} followed by a clerk's user name. */
record MentionResolver(AccountStore accounts, DisplayNameResolver people) {

    /** Does not match inside a word, so that e-mail addresses are not mentions. */
    private static final Pattern MENTION = Pattern.compile("(?<![\\w.])@(\\w(?:[\\w.@-]*\\w)?)");

    /** Returns the other clerks in the actor's organisation. */
    List<UserAccount> colleaguesOf(Actor actor) {
        return accounts.staff().stream()
                .filter(account -> account.actor().hasRole(Actor.Role.CLERK))
                .filter(account -> account.access().organisation().equals(actor.organisation()))
                .filter(account -> !account.personId().equals(actor.personId()))
                .sorted(Comparator.comparing(UserAccount::username))
                .toList();
    }

    List<UserAccount> findMentions(String text) {
        return MENTION.matcher(text)
                .results()
                .flatMap(found -> findClerk(found.group(1)).stream())
                .distinct()
                .toList();
    }

    /** Renders a comment, replacing mentions with display names. */
    Paragraph render(String text, Locale locale) {
        Paragraph paragraph = Widgets.styled(new Paragraph(), "comment-text");
        int position = 0;
        for (Matcher found = MENTION.matcher(text); found.find(); ) {
            Optional<UserAccount> colleague = findClerk(found.group(1));
            if (colleague.isPresent()) {
                Span name = Widgets.span("mention", "@" + name(colleague.get(), locale));
                paragraph.add(new Text(text.substring(position, found.start())), name);
                position = found.end();
            }
        }
        paragraph.add(new Text(text.substring(position)));
        return paragraph;
    }

    String name(UserAccount colleague, Locale locale) {
        return people.name(colleague.personId(), locale).orElse(colleague.username());
    }

    private Optional<UserAccount> findClerk(String username) {
        return accounts.findByUsername(username)
                .filter(account -> account.actor().hasRole(Actor.Role.CLERK));
    }
}
