package org.chancery.console.access;

import com.vaadin.flow.spring.security.UidlRedirectStrategy;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.Map;
import org.chancery.engine.Logins.Way;
import org.springframework.security.core.Authentication;
import org.springframework.security.oauth2.client.registration.ClientRegistration;
import org.springframework.security.web.authentication.logout.LogoutSuccessHandler;
import org.springframework.web.servlet.support.ServletUriComponentsBuilder;
import org.springframework.web.util.UriComponentsBuilder;

/**
 * After logout, redirects users who signed in through the provider to it, to end their session there too (OpenID
 * Connect RP-Initiated Logout 1.0 §2). All other users go to the login page.
 */
record ProviderLogout(IdentityProvider provider) implements LogoutSuccessHandler {

    @Override
    public void onLogoutSuccess(HttpServletRequest request, HttpServletResponse response, Authentication left)
            throws IOException {
        String login = ServletUriComponentsBuilder.fromContextPath(request)
                .path("/login")
                .toUriString();
        String next = left != null && left.getPrincipal() instanceof SignedIn person && person.way() == Way.PROVIDER
                ? atTheProvider(person, login)
                : login;
        new UidlRedirectStrategy().sendRedirect(request, response, next);
    }

    private String atTheProvider(SignedIn person, String login) {
        ClientRegistration client;
        try {
            client = provider.registration();
        } catch (IdentityProvider.Away away) {
            return login + "?trouble=" + LoginView.Trouble.PROVIDER_NOT_TOLD;
        }
        if (!(client.getProviderDetails().getConfigurationMetadata().get("end_session_endpoint")
                instanceof String end)) {
            return login;
        }
        Map<String, String> told = new LinkedHashMap<>();
        told.put("client_id", client.getClientId());
        told.put("post_logout_redirect_uri", login);
        // Too large for the ticket, so lost on failover; the provider then asks the user to confirm.
        person.idToken().ifPresent(token -> told.put("id_token_hint", token));
        UriComponentsBuilder address = UriComponentsBuilder.fromUriString(end);
        told.keySet().forEach(name -> address.queryParam(name, "{" + name + "}"));
        return address.encode().buildAndExpand(told).toUriString();
    }
}
