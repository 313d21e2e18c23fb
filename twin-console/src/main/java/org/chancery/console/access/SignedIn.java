package org.chancery.console.access;

import java.util.Collection;
import java.util.Optional;
import org.chancery.engine.Actor;
import org.chancery.engine.Logins.Way;
import org.springframework.security.core.Authentication;
import org.springframework.security.core.GrantedAuthority;
import org.springframework.security.core.authority.SimpleGrantedAuthority;
import org.springframework.security.core.context.SecurityContextHolder;
import org.springframework.security.core.userdetails.UserDetails;

/** The authenticated user of a session or request. */
public final class SignedIn implements UserDetails {

    private static final long serialVersionUID = 1;

    private final transient Account account;
    private final Way way;
    private final transient String idToken;

    /** Creates a user authenticated by password. */
    SignedIn(Account account) {
        this(account, Way.PASSWORD);
    }

    SignedIn(Account account, Way way) {
        this(account, way, "");
    }

    /** @param idToken the provider's ID token; stored only in this node's session */
    SignedIn(Account account, Way way, String idToken) {
        this.account = account;
        this.way = way;
        this.idToken = idToken;
    }

    Optional<String> idToken() {
        return Optional.of(idToken).filter(token -> !token.isEmpty());
    }

    Way way() {
        return way;
    }

    /** Returns whether the user exists only at an identity provider; see {@link Guests}. */
    boolean isGuest() {
        return way == Way.PROVIDER && Guests.made(account);
    }

    public Account account() {
        return account;
    }

    /**
     * Returns the actor of the current thread's request.
     *
     * @throws IllegalStateException if no user is signed in, which means that an entry point lacks a security rule
     */
    public static Actor actor() {
        return current().account.actor();
    }

    /** @throws IllegalStateException if no user is signed in */
    public static SignedIn current() {
        return find().orElseThrow(() -> new IllegalStateException("no user is signed in"));
    }

    /** Returns the current user, or empty for an anonymous request. */
    public static Optional<SignedIn> find() {
        Authentication authentication = SecurityContextHolder.getContext().getAuthentication();
        return authentication != null && authentication.getPrincipal() instanceof SignedIn person
                ? Optional.of(person)
                : Optional.empty();
    }

    @Override
    public Collection<? extends GrantedAuthority> getAuthorities() {
        return account.roles().stream()
                .map(role -> new SimpleGrantedAuthority("ROLE_" + role))
                .toList();
    }

    @Override
    public String getPassword() {
        return account.passwordHash();
    }

    @Override
    public String getUsername() {
        return account.username();
    }
}
