package org.chancery.console.security;

import jakarta.servlet.http.Cookie;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.HexFormat;
import java.util.Optional;
import org.chancery.engine.api.account.UserAccount;
import org.chancery.ledger.Sha256;
import org.springframework.http.HttpHeaders;
import org.springframework.http.ResponseCookie;
import org.springframework.security.web.authentication.WebAuthenticationDetails;
import org.springframework.web.util.WebUtils;

/**
 * Marks a browser in which a user has signed in. Its wrong passwords are counted separately, so that others behind the
 * same address cannot lock the user out (OWASP, "Slow Down Online Guessing Attacks with Device Cookies"). It grants no
 * access, and a password change invalidates it.
 */
final class DeviceCookie extends WebAuthenticationDetails {

    private final String value;

    /** Reads the client's address and cookie. */
    DeviceCookie(HttpServletRequest request) {
        super(request);
        value = Optional.ofNullable(WebUtils.getCookie(request, name(request)))
                .map(Cookie::getValue)
                .orElse("");
    }

    static void issue(UserAccount account, HttpServletRequest request, HttpServletResponse response) {
        ResponseCookie cookie = ResponseCookie.from(name(request), valueFor(account))
                .path("/")
                .httpOnly(true)
                .sameSite("Strict")
                .secure(request.isSecure())
                .maxAge(Duration.ofDays(180))
                .build();
        response.addHeader(HttpHeaders.SET_COOKIE, cookie.toString());
    }

    boolean belongsTo(UserAccount account) {
        return MessageDigest.isEqual(
                valueFor(account).getBytes(StandardCharsets.UTF_8), value.getBytes(StandardCharsets.UTF_8));
    }

    /** Cannot be guessed, because the password hash includes a random salt. */
    private static String valueFor(UserAccount account) {
        return HexFormat.of()
                .formatHex(Sha256.hmac(Sha256.of(account.passwordHash()), "device of " + account.personId()));
    }

    private static String name(HttpServletRequest request) {
        return HostCookieValve.cookieName("chancery-device", request);
    }
}
