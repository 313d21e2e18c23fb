package org.chancery.console.papers;

import com.vaadin.flow.component.Text;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Span;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.chancery.console.access.Account;
import org.chancery.console.access.Accounts;
import org.chancery.console.access.People;
import org.chancery.engine.Actor;

/** Resolves mentions in comments: {@code @} followed by a clerk's user name. */
record Colleagues(Accounts accounts, People people) {

    /** Does not match inside a word, so that e-mail addresses are not mentions. */
    private static final Pattern MENTION = Pattern.compile("(?<![\\w.])@(\\w(?:[\\w.@-]*\\w)?)");

    /** Returns the other clerks in the actor's organisation. */
    List<Account> of(Actor actor) {
        return accounts.all().stream()
                .filter(account -> account.actor().is(Actor.Role.CLERK))
                .filter(account -> account.organisation().equals(actor.organisation()))
                .filter(account -> !account.personId().equals(actor.personId()))
                .sorted(Comparator.comparing(Account::username))
                .toList();
    }

    List<Account> mentionedIn(String text) {
        return MENTION.matcher(text)
                .results()
                .flatMap(found -> clerk(found.group(1)).stream())
                .distinct()
                .toList();
    }

    /** Renders a comment, replacing mentions with display names. */
    Paragraph shown(String text, Locale locale) {
        Paragraph shown = new Paragraph();
        shown.addClassName("comment-text");
        int done = 0;
        for (Matcher found = MENTION.matcher(text); found.find(); ) {
            Optional<Account> colleague = clerk(found.group(1));
            if (colleague.isPresent()) {
                Span name = new Span("@" + name(colleague.get(), locale));
                name.addClassName("mention");
                shown.add(new Text(text.substring(done, found.start())), name);
                done = found.end();
            }
        }
        shown.add(new Text(text.substring(done)));
        return shown;
    }

    String name(Account colleague, Locale locale) {
        return people.name(colleague.personId(), locale).orElse(colleague.username());
    }

    private Optional<Account> clerk(String username) {
        return accounts.byName(username).filter(account -> account.actor().is(Actor.Role.CLERK));
    }
}
