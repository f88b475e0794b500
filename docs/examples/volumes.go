package main

import (
	"context"
	"fmt"
	"log"
	"os"

	"example/gd2"
)

func main() {
	settings := gd2.NewConfiguration()
	settings.Servers[0].URL = os.Args[1]
	user := context.WithValue(context.Background(), gd2.ContextAccessToken, os.Getenv("GD2_TOKEN"))
	volumes, _, err := gd2.NewAPIClient(settings).VolumesAPI.VolumeList(user).Execute()
	if err != nil {
		log.Fatal(err)
	}
	for _, volume := range volumes {
		fmt.Println(volume.Name, volume.State)
	}
}
