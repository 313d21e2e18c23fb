package org.chancery.features.city.traffic;

import java.util.List;
import org.chancery.features.city.planning.Obstruction;
import org.chancery.features.city.planning.TrafficForecast;
import org.chancery.features.city.twin.ReadingWindow;
import tools.jackson.databind.json.JsonMapper;

/**
 * A forecast with its plans and everything that it was made from. A case records the hash of its JSON.
 *
 * @param modelHashes see {@link TrafficModel#fileHashes}
 * @param counts as the CSV that {@code chancery city plan} reads
 */
public record ForecastDocument(
        List<String> modelHashes,
        ReadingWindow counted,
        String counts,
        List<Obstruction> obstructions,
        TrafficForecast forecast) {

    /** The journal's collection of these documents, by hash. */
    public static final String COLLECTION = "forecasts";

    static ForecastDocument parse(String json) {
        return JsonMapper.shared().readValue(json, ForecastDocument.class);
    }

    String toJson() {
        return JsonMapper.shared().writeValueAsString(this);
    }
}
