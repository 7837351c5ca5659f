package main

import (
	"fmt"
	"io"
	"log"
	"net"
	"net/http"
	"strings"
	"time"

	"google.golang.org/grpc"
	"google.golang.org/grpc/keepalive"
	"google.golang.org/protobuf/types/known/emptypb"
	"google.golang.org/protobuf/types/known/wrapperspb"
)

const (
	commandTime          = 20 * time.Millisecond
	pollTime             = 4 * time.Second
	minKeepAliveInterval = 30 * time.Second // The default of Zeebe's gateway.
)

// serveGateway accepts every command, and answers every poll with one job.
func serveGateway(host string) error {
	grpcPort, err := net.Listen("tcp", host+":26500")
	check(err)
	restPort, err := net.Listen("tcp", host+":8080")
	check(err)
	pings := grpc.KeepaliveEnforcementPolicy(keepalive.EnforcementPolicy{MinTime: minKeepAliveInterval})
	server := grpc.NewServer(pings, grpc.UnknownServiceHandler(answerGrpc))
	go func() { check(server.Serve(grpcPort)) }()
	log.SetFlags(log.LstdFlags | log.Lmicroseconds)
	log.Print("The gateway is ready")
	return http.Serve(restPort, http.HandlerFunc(answerRest))
}

func answerGrpc(_ any, stream grpc.ServerStream) error {
	if err := stream.RecvMsg(&emptypb.Empty{}); err != nil {
		return err
	}
	if method, _ := grpc.MethodFromServerStream(stream); strings.HasSuffix(method, "/ActivateJobs") {
		time.Sleep(pollTime)
		// On the wire this is an ActivateJobsResponse: field 1 is a job, whose field 1 is the key 1.
		return stream.SendMsg(wrapperspb.Bytes([]byte{0x08, 1}))
	}
	time.Sleep(commandTime)
	return stream.SendMsg(&emptypb.Empty{})
}

func answerRest(answer http.ResponseWriter, call *http.Request) {
	if _, err := io.Copy(io.Discard, call.Body); err != nil {
		return
	}
	answer.Header().Set("Content-Type", "application/json")
	switch call.URL.Path {
	case "/v2/jobs/activation":
		time.Sleep(pollTime)
		fmt.Fprint(answer, `{"jobs": [{"jobKey": "1"}]}`)
	case "/v2/messages/publication":
		time.Sleep(commandTime)
		fmt.Fprint(answer, `{"messageKey": "1"}`)
	default: // A completed job, or a health check.
		time.Sleep(commandTime)
		answer.WriteHeader(http.StatusNoContent)
	}
}
