package org.chancery.engine.notification;

import java.sql.Connection;
import java.util.List;
import java.util.function.Predicate;
import org.chancery.engine.api.account.AccountService;
import org.chancery.engine.api.account.UserAccount;
import org.chancery.engine.api.notification.NotificationChannel;
import org.chancery.engine.api.notification.NotificationService.Contact;
import org.chancery.engine.spi.shard.LocalShard;
import org.operaton.bpm.engine.impl.context.Context;
import org.operaton.bpm.engine.impl.interceptor.Session;
import org.operaton.bpm.engine.impl.interceptor.SessionFactory;

/**
 * Gives an engine command in any shard the default contacts, which come from the accounts in the main shard. The
 * address is read each time and never copied, so it follows the account and is erased with it.
 */
public record AccountContactSession(LocalShard shard, List<NotificationChannel> channels) implements Session {

    /** To be added to the engine's configuration. */
    public static SessionFactory factory(LocalShard shard, List<NotificationChannel> channels) {
        return new SessionFactory() {
            @Override
            public Class<?> getSessionType() {
                return AccountContactSession.class;
            }

            @Override
            public Session openSession() {
                return new AccountContactSession(shard, channels);
            }
        };
    }

    static AccountContactSession current() {
        return Context.getCommandContext().getSession(AccountContactSession.class);
    }

    /** Returns the account's e-mail address, or else its mobile number, for each channel that accepts it, and for which the person has made no choice. */
    List<Contact> findDefaults(Connection connection, String person) {
        List<NotificationChannel> open = channels.stream()
                .filter(channel -> !hasChosen(connection, person, channel.name()))
                .toList();
        if (open.isEmpty()
                || shard.replica().keys().isErased(person)
                || shard.main().keys().isErased(person)) {
            return List.of();
        }
        return shard
                .main()
                .services()
                .service(AccountService.class)
                .findByPersonId(person)
                .filter(UserAccount::enabled)
                .flatMap(account -> account.email().or(() -> account.contact(UserAccount.ContactType.PHONE)))
                .stream()
                .flatMap(address -> open.stream()
                        .filter(channel -> channel.accepts(address))
                        .map(channel -> new Contact(channel.name(), address, Contact.ALL_LANGUAGES)))
                .toList();
    }

    /** Also asks the main shard, which notes every choice, so that it holds for a first case in another shard. */
    boolean hasChosen(Connection connection, String person, String channel) {
        Predicate<Connection> hasRow = rows -> new ContactRepository(rows).hasRow(person, channel);
        return hasRow.test(connection) || !shard.isMain() && shard.main().read(hasRow::test);
    }

    @Override
    public void flush() {
        // nothing to flush
    }

    @Override
    public void close() {
        // nothing to release
    }
}
