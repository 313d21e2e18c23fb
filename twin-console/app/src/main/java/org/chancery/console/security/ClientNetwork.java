package org.chancery.console.security;

import jakarta.servlet.http.HttpServletRequest;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.regex.Pattern;
import org.springframework.security.core.Authentication;
import org.springframework.security.web.authentication.WebAuthenticationDetails;

/**
 * Identifies a client's network: its IPv4 address, or the first 64 bits of its IPv6 address, since one subscriber
 * controls the rest. Behind a trusted proxy, the address seen by the proxy is used.
 */
public final class ClientNetwork {

    private static final int NETWORK_BYTES = 8;

    /** Never matches a host name, which would trigger a DNS lookup. */
    private static final Pattern IPV6 = Pattern.compile("[0-9a-fA-F:][0-9a-fA-F:.]*:[0-9a-fA-F:.]*");

    private ClientNetwork() {}

    static String of(Authentication attempt) {
        return attempt.getDetails() instanceof WebAuthenticationDetails web ? of(web.getRemoteAddress()) : "";
    }

    static String of(HttpServletRequest request) {
        return of(request.getRemoteAddr());
    }

    /** @param address the remote address from the servlet container */
    public static String of(String address) {
        String bare = address.strip().replaceFirst("%.*$", "").replaceAll("\\s", "");
        if (!IPV6.matcher(bare).matches()) {
            return bare.length() > 45 ? bare.substring(0, 45) : bare;
        }
        try {
            InetAddress parsed = InetAddress.getByName(bare);
            return parsed instanceof Inet4Address
                    ? parsed.getHostAddress()
                    : HexFormat.of().formatHex(Arrays.copyOf(parsed.getAddress(), NETWORK_BYTES)) + "::/64";
        } catch (UnknownHostException e) {
            return bare.length() > 45 ? bare.substring(0, 45) : bare;
        }
    }
}
