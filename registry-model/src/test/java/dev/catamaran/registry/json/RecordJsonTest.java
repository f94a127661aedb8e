package dev.catamaran.registry.json;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.catamaran.registry.records.RegistryRecord;
import java.util.List;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.json.JsonMapper;

/** Holds the codec to the released bytes of export format 1 and of the records route. */
class RecordJsonTest {

    private static final JsonMapper JSON = JsonMapper.builder().build();

    private static final String KEY = "'namespace':'staging','group':'G','service':'orders',";
    private static final String ADDRESS = "'ip':'127.0.0.1','port':80,'cluster':'east',";
    private static final String EXTRAS = ",'extras':{'app':'1'}";

    private static final String SERVICE =
            "{'kind':'service',"
                    + KEY
                    + "'protectThreshold':0.3,'metadata':{'a':'中文','b':''},"
                    + "'selector':{'type':'label','expression':'x = y','labels':['y']}";
    private static final String INSTANCE =
            "{'kind':'instance',"
                    + KEY
                    + ADDRESS
                    + "'weight':7.5,'enabled':false,'healthy':true,'ephemeral':false,"
                    + "'metadata':{'pwd':'a label'},'instanceId':'i-1'";
    private static final String MYSQL = "{'type':'MYSQL','user':'u','pwd':'secret','cmd':'c'}";

    @Test
    void writesEachKindOfRecordAsItWasRead() {
        for (String line :
                List.of(
                        SERVICE + "}",
                        SERVICE + ",'ephemeral':true" + EXTRAS + "}",
                        cluster("{'type':'TCP'}") + "}",
                        cluster("{'type':'NONE'}") + "}",
                        cluster(
                                        "{'type':'HTTP','path':'/h','headers':'a:b','expectedResponseCode':204}")
                                + "}",
                        cluster(MYSQL) + EXTRAS + "}",
                        INSTANCE + EXTRAS + "}",
                        "{'kind':'override',"
                                + KEY
                                + ADDRESS
                                + "'weight':2.0,'enabled':true,'metadata':{}}")) {
            assertThat(RecordJson.line(read(line))).isEqualTo(json(line));
        }
    }

    @Test
    void redactsPasswordsAndFieldsThatOnlyOneStackHolds() {
        assertThat(RecordJson.redactedLine(read(SERVICE + ",'ephemeral':true" + EXTRAS + "}")))
                .isEqualTo(json(SERVICE + "}"));
        assertThat(RecordJson.redactedLine(read(cluster(MYSQL) + EXTRAS + "}")))
                .isEqualTo(json(cluster(MYSQL.replace("secret", "***")) + "}"));
        assertThat(RecordJson.redactedLine(read(INSTANCE + EXTRAS + "}")))
                .isEqualTo(json(INSTANCE + "}"));
    }

    @Test
    void refusesUnknownKindsAndCheckers() {
        assertThat(RecordJson.read(JSON.readTree(json("{" + KEY + "'kind':'other'}")))).isEmpty();
        assertThatIllegalArgumentException()
                .isThrownBy(() -> read(cluster("{'type':'PING'}") + "}"));
    }

    private static String cluster(String checker) {
        return "{'kind':'cluster',"
                + KEY
                + "'cluster':'east','checker':"
                + checker
                + ",'checkPort':81,'useInstancePort':false,'metadata':{}";
    }

    private static RegistryRecord read(String line) {
        return RecordJson.read(JSON.readTree(json(line))).orElseThrow();
    }

    private static String json(String singleQuoted) {
        return singleQuoted.replace('\'', '"');
    }
}
