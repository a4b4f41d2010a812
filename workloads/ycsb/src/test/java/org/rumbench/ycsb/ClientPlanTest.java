package org.rumbench.ycsb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.rumbench.harness.UserException;

/// Goal: what is known to fail or mislead is refused before the client starts, and a run that fails is no result.
class ClientPlanTest {
  @TempDir
  private Path directory;

  /// A file of 1,000 records and operations with further `lines`, which commas separate.
  private ClientPlan plan(String lines, String options) throws IOException {
    Path base = Files.writeString(directory.resolve("base"), "recordcount=1000\noperationcount=1000");
    Path file = Files.writeString(directory.resolve("workload"), lines.replace(',', '\n'));
    List<String> arguments = new ArrayList<>(
        List.of("-P", base.toString(), "-P", file.toString(), "-p", "rumbench.data.dir=" + directory.resolve("data")));
    arguments.addAll(List.of(options.split(" ", -1)));
    return ClientArguments.parse(arguments);
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      requestdistribution=zipfian,zipfianconstant=0.2  | -t    | zipfianconstant=0.2 asks for Zipf's law
      requestdistribution=zipfian,zipfianconstant=0.99 | -t    | add -p requestdistribution=ycsb-compat
      requestdistribution=zipfian-exact                | -t    | requestdistribution=zipfian-exact asks for
      requestdistribution=zipf                         | -t    | requestdistribution is zipf, not one of
      insertorder=hashed # scattered keys              | -load | do not allow a comment after a value
      readproportion=0.5,updateproporton=0.5           | -t    | did you mean updateproportion?
      readproportion=0.5,ReadProportion=1              | -t    | is set twice
      deleteproportion=some                            | -t    | deleteproportion is "some", not a number
      readallfields=yes                                | -t    | must be true or false
      dataintegrity=true,fieldlengthdistribution=uniform | -t  | needs fields of constant length
      fieldlengthdistribution=histogram                | -t    | fieldlengthhistogram hist.txt cannot be read
      operationcount=0                                 | -t    | -p operationcount=N or -p maxexecutiontime=SECONDS
      operationcount=9000000000                        | -t    | must be a whole number up to 2147483647
      threadcount=0                                    | -t    | add -threads N
      threadcount=16,target=5                          | -t    | cannot pace 16 threads at 5 op/s; add -threads 10
      workload=Missing                                 | -t    | workload is Missing, but there is no such class
      exporter=java.lang.String                        | -t    | which is no MeasurementsExporter
      measurementtype=hdr                              | -t    | measurementtype=hdr
      measurementtype=timeseries,timeseries.granularity=1s | -t | timeseries.granularity is '1s'
      measurementtype=histogram,histogram.buckets=1e3  | -t    | histogram.buckets is '1e3'
      exportfile=missing/out.txt                       | -t    | exportfile needs the directory
      hdrhistogram.fileoutput=true,hdrhistogram.output.path=logs/a- | -t | logs; create it
      ''                              | -db site.ycsb.db.CassandraCQLClient | leave out -db
      scanproportion=0.95,rumbench.engine=bitcask      | -t    | bitcask has no ordered scan
      fieldlength=200000                               | -load | add -p rumbench.target=engine
      fieldlength=2000,rumbench.cluster.maxRecordBytes=20000 | -load | 20,149 bytes, with key and field names, is over
      """)
  void isRefusedInOneLineBeforeAnythingIsWritten(String lines, String options, String reason) {
    assertThatThrownBy(() -> {
      ClientPlan plan = plan(lines, options);
      OpenStore.of(plan.properties(), plan.demands()).store().close();
    }).isInstanceOfAny(UserException.class, IllegalArgumentException.class)
        .hasMessageContaining(reason).hasMessageNotContaining("\n");
    assertThat(directory.resolve("data")).doesNotExist();
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      scanproportion=1,scanlengthdistribution=constant,maxscanlength=20 | -t | minscanlength | 20
      maxscanlength=many                            | -t           | maxscanlength        | 1000
      threadcount="16"                              | -t           | threadcount          | 16
      ''                                            | -target 1000 | measurement.interval | both
      measurement.interval=op                       | -target 1000 | measurement.interval | op
      operationcount=0,maxexecutiontime=3           | -t           | operationcount       | 2147483647
      operationcount=1000000000,maxexecutiontime=3  | -t           | operationcount       | 1000000000
      requestdistribution=zipfian,zipfianconstant=2 | -load        | insertcount          | 1000
      readproportion=0,updateproportion=0           | -load        | insertcount          | 1000
      """)
  void isTranslated(String lines, String options, String name, String value) throws IOException {
    assertThat(plan(lines, options).properties()).containsEntry(name, value);
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      cassandra.writeconsistencylevel=QUORUM,cassandra.readconsistencylevel=LOCAL_QUORUM | true
      mongodb.writeConcern=majority,riak.r_val=2                                         | true
      cassandra.readconsistencylevel=ONE,rumbench.target=engine                          | true
      cassandra.readconsistencylevel=ONE                                                 | false
      cassandra.writeconsistencylevel=ALL                                                | false
      mongodb.readPreference=primary                                                     | false
      cassandra.readconsistencylevel=QUORUM,rumbench.cluster.nodes=5,rumbench.cluster.replicas=5 | false
      """)
  void theLevelOfAnotherBindingMustBeTheOneInForce(String lines, boolean isInForce) throws IOException {
    ClientPlan plan = plan(lines, "-t");

    Throwable refusal = catchThrowable(() -> StoreProperties.setup(plan.properties(), plan.demands()));

    if (isInForce) {
      assertThat(refusal).isNull();
    } else {
      assertThat(refusal).hasMessageContaining("another binding; add -p rumbench.cluster.level=");
    }
  }

  @Test
  void aLoadSaysNothingOfTheMix() throws IOException {
    assertThat(plan("scanproportion=1,maxscanlength=10", "-load").notice()).isEmpty();
  }

  @Test
  void theLoadOfAnEarlierReleaseHasNoRecordSize() throws IOException {
    Files.writeString(directory.resolve("ycsb.load"), "recordcount=30\ninsertorder=hashed\nzeropadding=1\n");

    assertThat(LastLoad.recordBytes(directory)).isZero();
    assertThat(LastLoad.remedy(directory, plan("", "-t").properties())).startsWith("add -p recordcount=30,");
  }

  @Test
  void whatHasNoEffectIsNamed() throws IOException {
    String lines = "cassandra.readconsistencylevel=ONE,hotspotopnfraction=0.5,readallfields=false,target=10";

    assertThat(plan(lines, "-p rumbench.cluster.level=one").notice())
        .contains("cassandra.readconsistencylevel, hotspotopnfraction have no effect here");
    assertThat(plan(lines, "-db site.ycsb.BasicDB").notice()).contains("hotspotopnfraction has no effect here");
    assertThat(plan("", "-s").notice()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      -t                          | 1000 | 0   | true  | ''
      -t                          | 990  | 10  | true  | 10 of 1,000 operations failed
      -t                          | 989  | 11  | false | 11 of 1,000 operations failed
      -t                          | 500  | 0   | false | ran only 500 of 1,000 operations
      -t -p maxexecutiontime=1    | 500  | 0   | true  | ''
      -t -p maxexecutiontime=1    | 0    | 0   | false | no operation succeeded
      -load                       | 1000 | 100 | true  | ''
      -load                       | 999  | 1   | false | inserted only 999 of 1,000 records
      -load -p maxexecutiontime=1 | 500  | 0   | true  | inserted only 500 of 1,000 records
      -load -p maxexecutiontime=9 | 500  | 1   | false | inserted only 500 of 1,000 records
      """)
  void failuresAreNoResult(String options, long succeeded, long failed, boolean isValid, String problem)
      throws IOException {
    ClientPlan plan = plan("", options);
    Outcomes outcomes = new Outcomes();
    outcomes.ranFor(1_000);
    outcomes.add("INSERT", "OK", succeeded);
    outcomes.add("INSERT", "TIMED_OUT", failed);

    assertThat(outcomes.isValid(plan)).isEqualTo(isValid);
    assertThat(outcomes.problem(plan, "").isEmpty()).isEqualTo(problem.isEmpty());
    assertThat(outcomes.problem(plan, "").orElse("")).contains(problem);
  }

  /// The prefix is that of `measurementtype=hdrhistogram+histogram` and `hdrhistogram+raw`.
  @ParameterizedTest
  @ValueSource(strings = {"", "Hdr"})
  void aReadOfWrongBytesHasFailed(String prefix) throws IOException {
    Outcomes outcomes = new Outcomes();
    outcomes.add(prefix + "READ", "OK", 1_000);
    outcomes.add(prefix + "VERIFY", "OK", 980);
    outcomes.add(prefix + "VERIFY", "UNEXPECTED_STATE", 20);

    assertThat(outcomes.gets(true)).isEqualTo(1_000);
    assertThat(outcomes.problem(plan("", "-t"), "").orElseThrow()).startsWith("20 of 1,000 operations failed");
  }
}
