package io.balsa.protobuf;

import io.balsa.consensus.membership.MembershipChange;
import io.balsa.consensus.membership.MembershipChange.Operation;
import io.balsa.consensus.membership.MembershipChange.Transition;
import io.balsa.consensus.raw.ConfChange;
import java.io.IOException;
import java.util.List;

/** The fields of both versions of a {@link ConfChange}. A <em>step</em> is an operation and its node id, in two neighbouring fields. */
final class ChangeLayout {
    private static final int V1_STEP_FIELD = 2;
    private static final int V2_STEP_FIELD = 1;
    /** raft-rs has no UPDATE. It sees an operation for node 0, which has no effect, and ignores this field. */
    private static final int UPDATED_NODE_FIELD = 100;

    private static final List<Transition> TRANSITIONS =
            List.of(Transition.AUTO, Transition.IMPLICIT, Transition.EXPLICIT);
    private static final List<Operation> RAFT_RS_OPERATIONS =
            List.of(Operation.ADD_VOTER, Operation.REMOVE, Operation.ADD_LEARNER);
    private static final List<Operation> ETCD_OPERATIONS =
            List.of(Operation.ADD_VOTER, Operation.REMOVE, Operation.UPDATE, Operation.ADD_LEARNER);

    private ChangeLayout() {}

    static void write(final FieldWriter out, final WireFormat format, final ConfChange confChange) throws IOException {
        final MembershipChange change = confChange.change();
        if (confChange.isV1()) {
            out.number(1, confChange.id());
            Step.of(change, 0).write(out, format, V1_STEP_FIELD, confChange.context());
            return;
        }
        out.number(1, TRANSITIONS.indexOf(change.transition()));
        for (int i = 0; i < change.operationCount(); i++) {
            final Step step = Step.of(change, i);
            out.nested(2, nested -> step.write(nested, format, V2_STEP_FIELD, FieldReader.NO_BYTES));
        }
        out.bytes(3, confChange.context());
    }

    static ConfChange readV1(final FieldReader in, final WireFormat format) throws IOException {
        Step step = Step.EMPTY;
        long id = 0;
        byte[] context = FieldReader.NO_BYTES;
        while (in.next()) {
            switch (in.field()) {
                case 1 -> id = in.number();
                case 4 -> context = in.bytes();
                default -> step = step.withField(in, format, V1_STEP_FIELD);
            }
        }
        return new ConfChange(MembershipChange.of(step.operation, step.nodeId), context, true, id);
    }

    static ConfChange readV2(final FieldReader in, final WireFormat format) throws IOException {
        final MembershipChange.Builder change = MembershipChange.builder();
        byte[] context = FieldReader.NO_BYTES;
        while (in.next()) {
            switch (in.field()) {
                case 1 -> change.transition(in.oneOf("transition", TRANSITIONS));
                case 2 -> {
                    final Step step = in.nested(nested -> readStep(nested, format));
                    change.add(step.operation, step.nodeId);
                }
                case 3 -> context = in.bytes();
                default -> {}
            }
        }
        return ConfChange.of(change.build(), context);
    }

    private static Step readStep(final FieldReader in, final WireFormat format) throws IOException {
        Step step = Step.EMPTY;
        while (in.next()) {
            step = step.withField(in, format, V2_STEP_FIELD);
        }
        return step;
    }

    private static List<Operation> operationsOf(final WireFormat format) {
        return format == WireFormat.ERAFTPB ? RAFT_RS_OPERATIONS : ETCD_OPERATIONS;
    }

    private record Step(Operation operation, long nodeId) {
        static final Step EMPTY = new Step(Operation.ADD_VOTER, 0);

        static Step of(final MembershipChange change, final int i) {
            return new Step(change.operation(i), change.idAt(i));
        }

        /** Only version 1 has a context here. The fields are in ascending order, so the data equals that of generated code. */
        void write(final FieldWriter out, final WireFormat format, final int firstField, final byte[] context)
                throws IOException {
            final int number = operationsOf(format).indexOf(operation);
            if (number >= 0) {
                out.number(firstField, number);
                out.number(firstField + 1, nodeId);
            }
            out.bytes(4, context);
            if (number < 0) {
                out.numberEvenIfZero(UPDATED_NODE_FIELD, nodeId);
            }
        }

        Step withField(final FieldReader in, final WireFormat format, final int firstField) throws IOException {
            if (format == WireFormat.ERAFTPB && in.field() == UPDATED_NODE_FIELD) {
                return new Step(Operation.UPDATE, in.number());
            }
            if (in.field() == firstField) {
                return new Step(in.oneOf("operation", operationsOf(format)), nodeId);
            }
            return in.field() == firstField + 1 ? new Step(operation, in.number()) : this;
        }
    }
}
