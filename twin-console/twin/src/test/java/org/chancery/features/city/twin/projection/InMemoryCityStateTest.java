package org.chancery.features.city.twin.projection;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.chancery.features.city.twin.CityEntity;
import org.chancery.features.city.twin.TwinEvent;
import org.junit.jupiter.api.Test;

class InMemoryCityStateTest {

    @Test
    void copyOfAnEmptiedStateIsIndependent() {
        CityEntity lamp = new CityEntity("urn:ngsi-ld:Lamp:1", "Lamp", Map.of());
        InMemoryCityState original = new InMemoryCityState();
        original.apply(new TwinEvent.EntityUpserted(lamp));
        original.apply(new TwinEvent.EntityRemoved(lamp.id()));

        new InMemoryCityState(original).apply(new TwinEvent.EntityUpserted(lamp));

        assertThat(original.entity(lamp.id())).isEmpty();
    }
}
