#!/bin/sh
# `nines advise` takes requirements as a business states them, covers the whole installation, and weighs a company's own sites.
. "$(dirname "$0")/common.sh"

# flat TEXT: the answer has this text, wherever its lines break.
flat() {
  tr -s ' \n' ' ' <out >flat
  says flat "$1"
}

# A budget for the brokers alone says what it leaves out.
expect 0 "brokers alone" "$NINES" advise --region us-east-1 --load 20/s --budget 600 --brokers-only --machine m6i.large --write brokers.yaml --full
for text in "assumed to have one task. With ten" "Whole bill" "Not included the licence" "log in 99." \
  "It uses 1 broker, 1 partition"; do flat "$text"; done
expect 4 "the same budget for everything" "$NINES" advise --region us-east-1 --load 20/s --budget 600 --machine m6i.large --write whole.yaml
flat "The budget is too small"
expect 2 "both scopes" "$NINES" advise --region us-east-1 --brokers-only --tasks 10
says err "--brokers-only contradicts"

# Where only a design without margin fits, it is advised with a warning.
expect 0 "no margin" "$NINES" advise --region us-east-1 --load 200/s --machine m6i.xlarge --only brokers=3 --write tight.yaml
flat "This design has no safety margin"

# Cities, currencies and areas.
expect 0 "Germany" "$NINES" advise --full --region Frankfurt --data-in DE --load 5M/year --busiest-day 150k --tasks 10 --budget '2,500 EUR' \
  --machine m6i.xlarge --write germany.yaml
for text in "5,000,000 instances a year in Frankfurt (eu-central-1)" "20,000 on each of 250 days, with 150,000 on the busiest day within 8 hours. That is 5.21 instances/s" \
  "EUR a month; the budget is 2,500" "AWS has no second region in Germany"; do flat "$text"; done
says germany.yaml "place: same-region"
expect 2 "outside the EU" "$NINES" advise --region zurich --data-in eu
says err "eu-central-2 is not in the EU"
expect 2 "a misspelt city" "$NINES" advise --region frankfort
says err "did you mean 'frankfurt'?"
expect 2 "an unknown currency" "$NINES" advise --region frankfurt --budget 100XYZ
says err "no exchange rate is known for XYZ"
expect 2 "a decimal comma" "$NINES" advise --region frankfurt --load 1,5M/year
expect 2 "a database for a release without it" "$NINES" advise --region frankfurt --storage rdbms --profile camunda-8.8
says err "supports only elasticsearch and opensearch"
expect 2 "tasks of etcd" "$NINES" advise --region frankfurt --tasks 10 --profile etcd-3.5
says err "only for Camunda"

# Two data centres and a small third site.
mkdir plan
cat >plan/order.bpmn <<'END'
<definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL"><process id="order" isExecutable="true">
<startEvent id="start"/><serviceTask id="pay"/><exclusiveGateway id="paid"/><serviceTask id="remind"/><endEvent id="end"/>
<sequenceFlow id="a" sourceRef="start" targetRef="pay"/><sequenceFlow id="b" sourceRef="pay" targetRef="paid"/>
<sequenceFlow id="yes" sourceRef="paid" targetRef="end"/><sequenceFlow id="no" sourceRef="paid" targetRef="remind"/>
<sequenceFlow id="c" sourceRef="remind" targetRef="end"/></process></definitions>
END
cat >plan/sites.yaml <<'END'
kind: Requirements
load: 20,000/day
bpmn: order.bpmn
branch: {no: 20%}
max-loss: 0s
sites:
  berlin: {halls: 2}
  hamburg:
  leipzig: {small: true}
round-trips:
  - {between: [berlin, hamburg], rtt: 6ms}
  - {between: [berlin, leipzig], rtt: 4ms}
  - {between: [hamburg, leipzig], rtt: 8ms}
machines:
  vm: {cores: 4, memory: 16GiB, price: 120 EUR/month}
END
expect 0 "own sites" "$NINES" advise plan/sites.yaml --write sites.yaml -o sites.h5 --full
for text in "Run 4 brokers in berlin and hamburg" "order: 1.2 tasks" "One site?" "A warm standby?" "Three sites?" "that needs camunda-8.10"; do flat "$text"; done
cp plan/sites.yaml needs.yaml
rm -r plan
expect 0 "without the files" "$NINES" advise --from sites.h5 --write again.yaml
cmp -s sites.yaml again.yaml || fail "the stored designs give another advice"

# wrong NAME CHANGE PLACE TEXT: a mistake in the requirements is reported with its place.
wrong() {
  sed "/^bpmn/d;/^branch/d;$2" needs.yaml >wrong.yaml
  "$NINES" advise wrong.yaml >out 2>err && fail "$1 is accepted"
  says err "wrong.yaml:$3"
  says err "$4"
}
wrong "a price without currency" 's/120 EUR.month/120/' 13:40 "250 EUR/month"
wrong "a misspelt key" 's/halls/hals/' 5:12 "halls"
wrong "a misspelt site" 's/.hamburg, leipzig/[hamburg, lepzig/' 11: "did you mean 'leipzig'?"
wrong "a missing round trip" '/berlin, leipzig/d' 10: "between: [berlin, leipzig]"
expect 3 "a file that is no BPMN" "$NINES" advise --region frankfurt --bpmn needs.yaml
says err "needs.yaml: error: this is not XML"
expect 8 "a BPMN file that is missing" "$NINES" advise needs.yaml

# A scenario on own machines can be improved too.
expect 0 "own machines" "$NINES" advise camunda-bare-metal --only partitions=3 --uptime 99% --write metal.yaml
says metal.yaml "type: own-1u-32"

finish
