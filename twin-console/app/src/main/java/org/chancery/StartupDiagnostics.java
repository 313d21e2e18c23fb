package org.chancery;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.UnknownHostException;
import java.util.Locale;
import java.util.Optional;
import org.chancery.engine.api.StartupException;
import org.chancery.ledger.LedgerException;
import org.springframework.boot.context.event.ApplicationEnvironmentPreparedEvent;
import org.springframework.boot.context.properties.bind.BindException;
import org.springframework.boot.context.properties.source.ConfigurationProperty;
import org.springframework.boot.web.server.PortInUseException;
import org.springframework.context.ApplicationListener;
import org.springframework.core.env.Environment;
import org.springframework.core.env.Profiles;

/** Turns start-up failures that an operator can fix into one-line messages. */
public final class StartupDiagnostics {

    private StartupDiagnostics() {}

    /** Returns the message, or empty if the failure is unexpected. */
    public static Optional<String> describe(Throwable failure) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof PortInUseException port) {
                return Optional.of(portInUseMessage(port.getPort()));
            }
            if (cause instanceof BindException setting) {
                return Optional.of(invalidSettingMessage(setting));
            }
            if (cause instanceof StartupException || cause instanceof LedgerException) {
                return Optional.of(cause.getMessage());
            }
        }
        return Optional.empty();
    }

    /** Reports the setting's name and origin but not its value, which may be a secret. */
    private static String invalidSettingMessage(BindException setting) {
        ConfigurationProperty property = setting.getProperty();
        String origin = property == null || property.getOrigin() == null ? "" : " (" + property.getOrigin() + ")";
        return "The setting " + setting.getName() + " has an invalid value" + origin
                + ". Nothing was started; correct it and start again.";
    }

    private static String portInUseMessage(int port) {
        return "Port " + port + " is in use; stop the process that uses it or choose another with --port.";
    }

    /** Thrown if other machines could reach the demo. */
    static final class DemoExposedException extends StartupException {

        private DemoExposedException(String address) {
            super("The demo's passwords are public, so it serves this machine only; server.address is "
                    + (address.isEmpty() ? "every address" : address)
                    + ". Leave it at 127.0.0.1, or start without the demo profile.");
        }
    }

    /** Rejects the demo profile on a non-loopback address, before anything else starts. */
    static final class DemoLoopbackCheck implements ApplicationListener<ApplicationEnvironmentPreparedEvent> {

        @Override
        public void onApplicationEvent(ApplicationEnvironmentPreparedEvent event) {
            check(event.getEnvironment());
        }

        /** @throws DemoExposedException if other machines could reach the demo */
        static void check(Environment environment) {
            String address = environment.getProperty("server.address", "");
            if (environment.acceptsProfiles(Profiles.of("demo")) && !isLoopback(address)) {
                throw new DemoExposedException(address);
            }
        }

        private static boolean isLoopback(String address) {
            try {
                return !address.isEmpty() && InetAddress.getByName(address).isLoopbackAddress();
            } catch (UnknownHostException e) {
                return false;
            }
        }
    }

    /** Checks that the port is free before anything else starts, to fail fast. */
    public static final class PortCheck implements ApplicationListener<ApplicationEnvironmentPreparedEvent> {

        @Override
        public void onApplicationEvent(ApplicationEnvironmentPreparedEvent event) {
            Environment environment = event.getEnvironment();
            check(environment.getProperty("server.port", "8080"), environment.getProperty("server.address", ""));
        }

        /**
         * @throws PortInUseException if the port is in use
         * @throws InvalidPortException if the port is invalid, or this user or machine cannot bind to it
         */
        public static void check(String value, String address) {
            int port = parsePort(value);
            if (port <= 0) {
                return;
            }
            try (ServerSocket probe = new ServerSocket()) {
                probe.setReuseAddress(true);
                probe.bind(
                        address.isEmpty()
                                ? new InetSocketAddress(port)
                                : new InetSocketAddress(InetAddress.getByName(address), port));
            } catch (UnknownHostException unknown) {
                throw new InvalidPortException(
                        "The address " + address + " (server.address) does not belong to this machine.");
            } catch (java.net.BindException bindFailure) {
                String reason = String.valueOf(bindFailure.getMessage()).toLowerCase(Locale.ROOT);
                if (reason.contains("permission")) {
                    throw new InvalidPortException(
                            "This user may not listen on port " + port + "; choose one above 1023 with --port.");
                }
                if (reason.contains("assign")) {
                    throw new InvalidPortException(
                            "The address " + address + " (server.address) does not belong to this machine.");
                }
                throw new PortInUseException(port, bindFailure);
            } catch (IOException failed) {
                throw new InvalidPortException("Port " + port + " cannot be opened: " + failed.getMessage() + ".");
            }
        }

        private static int parsePort(String value) {
            if (value.matches("-?\\d{1,9}") && Integer.parseInt(value) <= 65_535) {
                return Integer.parseInt(value);
            }
            throw new InvalidPortException("'" + value + "' is not a port; give --port a number from 1 to 65535.");
        }
    }

    /** Thrown if the console cannot listen on the configured address and port. */
    static final class InvalidPortException extends StartupException {

        private InvalidPortException(String message) {
            super(message + " Nothing was started or changed.");
        }
    }
}
