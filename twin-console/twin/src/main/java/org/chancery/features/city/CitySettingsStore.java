package org.chancery.features.city;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.SYNC;
import static java.nio.file.StandardOpenOption.TRUNCATE_EXISTING;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Properties;
import org.chancery.engine.api.StartupException;
import org.chancery.engine.api.module.EngineModules;
import org.chancery.startup.DataDirectory;
import org.chancery.startup.DataDirectoryMode;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.context.event.ApplicationEnvironmentPreparedEvent;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.ApplicationListener;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.PropertiesPropertySource;

/**
 * Persists the city settings in {@code city.properties} in the data directory and reloads them on start, because open
 * cases depend on the twin. Any explicit setting takes precedence.
 */
final class CitySettingsStore implements ApplicationListener<ApplicationEnvironmentPreparedEvent> {

    private static final String FILE = "city.properties";

    /** Thrown outside demo mode, where simulated readings would stay in a production ledger permanently. */
    static final class SimulationNotAllowedException extends StartupException {

        private SimulationNotAllowedException() {
            super("A simulated city is for demonstrations: its readings and cases would stay in a production ledger for"
                    + " ever. Nothing was started or changed. Leave out --city (chancery.city.simulated) and set"
                    + " chancery.city.enabled alone for real devices, or start with the demo profile.");
        }
    }

    @Override
    public void onApplicationEvent(ApplicationEnvironmentPreparedEvent event) {
        if (event.getSpringApplication().getWebApplicationType() == WebApplicationType.NONE) {
            return; // maintenance commands run no twin, and open a demo's directory without its profile
        }
        ConfigurableEnvironment environment = event.getEnvironment();
        load(DataDirectory.locate(environment), environment);
    }

    /** @throws SimulationNotAllowedException if simulation is enabled outside demo mode */
    static void load(Path directory, ConfigurableEnvironment environment) {
        Path file = directory.resolve(FILE);
        if (Files.exists(file)) {
            Properties stored = new Properties();
            try (Reader lines = Files.newBufferedReader(file)) {
                stored.load(lines);
            } catch (IOException e) {
                throw new DataDirectory.UnusableException(directory, e);
            }
            environment.getPropertySources().addLast(new PropertiesPropertySource(file.toString(), stored));
        }
        CityProperties city = Binder.get(environment).bindOrCreate("chancery.city", CityProperties.class);
        if (city.enabled() && !EngineModules.isListed("city")) {
            throw new StartupException("The city twin needs the feature city. Nothing was started; add it to"
                    + " chancery.features, or leave out --city (chancery.city.enabled).");
        }
        if (city.simulated() && DataDirectoryMode.of(environment) != DataDirectoryMode.DEMO) {
            throw new SimulationNotAllowedException();
        }
    }

    static void save(Path directory, CityProperties city) {
        String settings = """
                chancery.city.enabled=true
                chancery.city.simulated=%s
                chancery.city.seed=%s
                chancery.city.sensors=%s
                """.formatted(city.simulated(), city.seed(), city.sensors());
        for (int i = 0; i < city.scenario().size(); i++) { // or a restart would add the town to the imported city
            settings += "chancery.city.scenario[" + i + "]="
                    + Path.of(city.scenario().get(i))
                            .toAbsolutePath()
                            .toString()
                            .replace("\\", "\\\\") + "\n";
        }
        Path file = directory.resolve(FILE);
        try {
            // Write only on change: a node must be able to start on a full disk.
            if (!Files.exists(file) || !Files.readString(file).equals(settings)) {
                Path temporary = Files.writeString(
                        directory.resolve(FILE + ".new"), settings, CREATE, TRUNCATE_EXISTING, WRITE, SYNC);
                Files.move(temporary, file, StandardCopyOption.ATOMIC_MOVE);
            }
        } catch (IOException e) {
            throw new DataDirectory.UnusableException(directory, e);
        }
    }
}
