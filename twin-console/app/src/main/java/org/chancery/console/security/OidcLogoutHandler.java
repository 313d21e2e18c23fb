package org.chancery.console.security;

import com.vaadin.flow.spring.security.UidlRedirectStrategy;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.Map;
import org.chancery.console.account.CurrentUser;
import org.chancery.engine.api.account.LoginService.AuthMethod;
import org.springframework.security.core.Authentication;
import org.springframework.security.oauth2.client.registration.ClientRegistration;
import org.springframework.security.web.authentication.logout.LogoutSuccessHandler;
import org.springframework.web.servlet.support.ServletUriComponentsBuilder;
import org.springframework.web.util.UriComponentsBuilder;

/**
 * After logout, redirects users who signed in through the provider to it, to end their session there too (OpenID
 * Connect RP-Initiated Logout 1.0 §2). All other users go to the login page.
 */
record OidcLogoutHandler(OidcProviderClient provider) implements LogoutSuccessHandler {

    @Override
    public void onLogoutSuccess(HttpServletRequest request, HttpServletResponse response, Authentication authentication)
            throws IOException {
        String loginUrl = ServletUriComponentsBuilder.fromContextPath(request)
                .path("/login")
                .toUriString();
        String next = authentication != null
                        && authentication.getPrincipal() instanceof CurrentUser person
                        && person.loginMethod() == AuthMethod.PROVIDER
                ? providerLogoutUrl(person, loginUrl)
                : loginUrl;
        new UidlRedirectStrategy().sendRedirect(request, response, next);
    }

    private String providerLogoutUrl(CurrentUser person, String loginUrl) {
        ClientRegistration client;
        try {
            client = provider.registration();
        } catch (OidcProviderClient.UnavailableException unavailable) {
            return loginUrl + "?trouble=" + LoginView.LoginError.PROVIDER_NOT_TOLD;
        }
        if (!(client.getProviderDetails().getConfigurationMetadata().get("end_session_endpoint")
                instanceof String endpoint)) {
            return loginUrl;
        }
        Map<String, String> parameters = new LinkedHashMap<>();
        parameters.put("client_id", client.getClientId());
        parameters.put("post_logout_redirect_uri", loginUrl);
        // Too large for the ticket, so lost on failover; the provider then asks the user to confirm.
        person.idToken().ifPresent(token -> parameters.put("id_token_hint", token));
        UriComponentsBuilder url = UriComponentsBuilder.fromUriString(endpoint);
        parameters.keySet().forEach(name -> url.queryParam(name, "{" + name + "}"));
        return url.encode().buildAndExpand(parameters).toUriString();
    }
}
